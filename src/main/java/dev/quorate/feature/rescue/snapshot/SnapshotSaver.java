package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.session.Connections;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.V2Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Saves snapshots. If there are several endpoints, the best member is used, and the next one if its connection fails. There
 * is no time limit, unless the command line itself has {@code --command-timeout}.
 */
public record SnapshotSaver(Sessions sessions, Connections connections, StateDirectory stateDirectory) {

    private static final String TAKES_LONGER = "omit --command-timeout, because a snapshot can take a long time";

    /**
     * Saves a snapshot to {@code file}. An existing file is touched only if everything succeeds; see {@link SnapshotReplacement}.
     *
     * @param note receives messages about the member that is used, and about the download
     * @param problems receives messages about members that are skipped, and about what the snapshot lacks
     */
    Saved save(Path file, Consumer<String> note, Consumer<String> problems) throws InterruptedException {
        EtcdClient client = connections.client();
        Saved saved = save(client, file, note, problems);
        V2Keys.warning(client, saved.endpoint()).ifPresent(warning -> problems.accept("warning: " + warning));
        return saved;
    }

    /** Like {@link #save(Path, Consumer, Consumer)}, for the cluster that {@code client} is connected to. */
    Saved save(EtcdClient client, Path file, Consumer<String> note, Consumer<String> problems)
            throws InterruptedException {
        try (PartFile part = PartFile.beside(file)) {
            Taken taken = download(client, part, note, problems);
            long size = part.size();
            return new Saved(
                    taken.endpoint(),
                    size,
                    part.finish(new SnapshotReplacement(stateDirectory), problems),
                    taken.storageVersion());
        }
    }

    /** @param storageVersion see {@link Saved} */
    private record Taken(Endpoint endpoint, String storageVersion) {}

    private Taken download(EtcdClient client, PartFile part, Consumer<String> note, Consumer<String> problems)
            throws InterruptedException {
        if (client.endpoints().size() == 1) {
            return download(client, client.endpoints().getFirst(), part, note);
        }
        List<SnapshotSource> sources = new SnapshotSources(client, timeouts()).answering(problems);
        for (SnapshotSource source : sources) {
            note.accept("saving a snapshot from " + source.described());
            try {
                return download(client, source.endpoint(), part, note);
            } catch (OperatorException e) {
                boolean broken = e.failure().exitCode() == ExitCode.BAD_CONNECTION;
                if (!broken || source.equals(sources.getLast())) {
                    throw e;
                }
                problems.accept(source.endpoint() + " failed: " + e.failure().what());
                part.clear();
            }
        }
        throw new IllegalStateException("no source");
    }

    private Taken download(EtcdClient client, Endpoint endpoint, PartFile part, Consumer<String> note)
            throws InterruptedException {
        Optional<Duration> limit = limit();
        if (limit.isEmpty()) {
            return stream(client, endpoint, part, note);
        }
        Reply<Taken> reply = EndpointQuery.ask(List.of(endpoint), limit.get(), one -> stream(client, one, part, note))
                .getFirst();
        reply.failure().ifPresent(failure -> {
            throw new OperatorException(failure.hint() == null ? failure.withHint(TAKES_LONGER) : failure);
        });
        return reply.value().orElseThrow();
    }

    private static Taken stream(EtcdClient client, Endpoint endpoint, PartFile part, Consumer<String> note) {
        try {
            return new Taken(
                    endpoint,
                    client.maintenance().snapshot(endpoint, new DownloadProgress(part, note, System::nanoTime)));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(part.path(), e);
        }
    }

    private Optional<Duration> limit() {
        return sessions.current()
                .layers()
                .line()
                .find(SettingName.COMMAND_TIMEOUT)
                .map(word -> timeouts().command());
    }

    private Timeouts timeouts() {
        return sessions.current().etcd().timeouts();
    }
}
