package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.datadir.StoredIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The script of Bitnami's image that runs before etcd. It deletes the data directory if it thinks that the member has left the
 * cluster, and newer versions think so after any fatal error. It also starts and stops etcd by itself, so a member that answers may
 * not have started yet.
 *
 * @param removesOnStop whether a hook removes the member from the cluster when it is stopped
 */
public record ImageScript(Node node, boolean removesOnStop, Container container) {
    private static final ShellScript SCRIPT =
            ShellScript.file("image-script", "protect the data from the start-up script");
    private static final String ENTRY_POINT = "entrypoint.sh";
    private static final List<String> LIST_PROCESSES = List.of("sh", "-c", "cat /proc/[0-9]*/comm 2>/dev/null; true");

    /** Without a quorum, the script tries for two minutes to enable authentication. */
    private static final Polling TO_END = new Polling(Sleeper.real(), Duration.ofSeconds(150), Duration.ofMillis(500));

    /** The running container of the member. */
    @FunctionalInterface
    public interface Container {
        /** The output of {@code command}; empty text if it could not be run. */
        String output(List<String> command) throws InterruptedException;
    }

    /**
     * Links the member's files into a directory that the script does not delete.
     *
     * @return that directory
     */
    public Path keepData() throws InterruptedException {
        MemberStorage storage = storage();
        return Path.of(run(
                        "keep",
                        Stream.concat(Stream.of(storage.copied()), storage.state().stream())
                                .toArray())
                .strip());
    }

    /** Sets aside what the script has recorded about the member, and may be out of date: that it was removed, and its ID. */
    public void beforeStart() throws InterruptedException {
        run("set-aside");
    }

    /**
     * Waits until the script has handed over to etcd, and undoes {@link #keepData} if the data is still there. The script waits for
     * other members, so a majority must have been started.
     *
     * @return the directories of {@link #keepData} that remain
     */
    public List<Path> finish() throws InterruptedException {
        boolean ended = TO_END.until(() -> runsEtcd() || !node.status().alive()) && runsEtcd();
        if (!ended) {
            return kept();
        }
        storeId();
        return run("release", storage().copied()).lines().map(Path::of).toList();
    }

    /** The hook needs the ID, and the script writes it only for a member without data. */
    private void storeId() throws InterruptedException {
        List<String> files = node.files().list(node.dataDirectory());
        if (!files.contains("member_id") && (removesOnStop || files.contains("member_id.old"))) {
            Optional<StoredIdentity> data = node.readIdentity();
            if (data.isPresent()) {
                run("store-id", Long.toHexString(data.get().memberId()));
            }
        }
    }

    private List<Path> kept() throws InterruptedException {
        Path prefix = storage().copied();
        return node.files().list(Objects.requireNonNull(prefix.getParent())).stream()
                .filter(name -> name.startsWith(prefix.getFileName().toString()))
                .map(prefix::resolveSibling)
                .toList();
    }

    /** Whether the script is seen to run without an etcd. If its etcd exits, it can wait for ever, and shows no error. */
    public boolean waitsWithoutEtcd() throws InterruptedException {
        List<String> processes = processes();
        return processes.contains(ENTRY_POINT) && !processes.contains("etcd");
    }

    private boolean runsEtcd() throws InterruptedException {
        List<String> processes = processes();
        return processes.contains("etcd") && !processes.contains(ENTRY_POINT);
    }

    private List<String> processes() throws InterruptedException {
        return container.output(LIST_PROCESSES).lines().toList();
    }

    private MemberStorage storage() throws InterruptedException {
        return MemberStorage.of(node, "before-start-").getFirst();
    }

    private String run(String verb, Object... more) throws InterruptedException {
        Object[] arguments = Stream.concat(Stream.of(verb, node.dataDirectory()), Stream.of(more))
                .toArray();
        return node.output(SCRIPT.changes(arguments));
    }
}
