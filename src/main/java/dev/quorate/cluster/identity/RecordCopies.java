package dev.quorate.cluster.identity;

import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.node.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The copies of a {@link ClusterRecord}. One that is damaged counts as missing, and is replaced with the next change.
 *
 * @param here that of this machine
 * @param onHosts those of the hosts that were asked, by the names of their members
 */
public record RecordCopies(Optional<ClusterRecord> here, Map<String, ClusterRecord> onHosts) {
    /** Matches the copy on any host, for messages. */
    public static final Path PATTERN = Path.of("/var/lib/quorate-*/cluster");

    /** @param file the copy of this machine */
    public static RecordCopies read(Path file, List<Node> nodes) throws InterruptedException {
        List<Optional<ClusterRecord>> found =
                ParallelWork.onHosts(nodes, node -> OnDemandHost.unlessSpared(() -> on(node)));
        Map<String, ClusterRecord> onHosts = new LinkedHashMap<>();
        for (int index = 0; index < nodes.size(); index++) {
            String name = nodes.get(index).name();
            found.get(index).ifPresent(record -> onHosts.put(name, record));
        }
        return new RecordCopies(in(file), onHosts);
    }

    /** The copy on the host of {@code node}. */
    public static Optional<ClusterRecord> on(Node node) throws InterruptedException {
        return node.files().present(file(node)).flatMap(found -> RecordText.parse(found.text()));
    }

    /** The copy in {@code file}, on this machine. */
    public static Optional<ClusterRecord> in(Path file) {
        return RecordText.parse(text(file));
    }

    /** Like {@link #in}, but empty unless members are left out. Every line that connects asks this, so others are not parsed. */
    public static Optional<ClusterRecord> withLeftOut(Path file) {
        String text = text(file);
        return text.contains("\nleft-out ") ? RecordText.parse(text) : Optional.empty();
    }

    private static String text(Path file) {
        try {
            return Files.isReadable(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + file, e);
        }
    }

    /** The directory on a member's host that has nothing but the record. */
    public static Path directory(Node node) {
        return directory(node.runtime().site().recordRoot(node.host()), node.service());
    }

    public static Path directory(Path root, String service) {
        return root.resolve("var/lib/quorate-" + service);
    }

    public static Path file(Node node) {
        return directory(node).resolve("cluster");
    }

    public Optional<ClusterRecord> newest() {
        return Stream.concat(here.stream(), onHosts.values().stream()).max(ClusterRecord.BY_AGE);
    }

    /** Writes {@code record} to {@code file} on this machine. */
    public static void write(ClusterRecord record, Path file) {
        try {
            AtomicFile.write(file, RecordText.of(record));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file, e);
        }
    }

    /** Writes {@code record} to the hosts of {@code nodes}. */
    public static void write(ClusterRecord record, List<Node> nodes) throws InterruptedException {
        byte[] content = RecordText.of(record).getBytes(StandardCharsets.UTF_8);
        ParallelWork.onHosts(nodes, node -> {
            node.files().writePrivate(file(node), content);
            return node;
        });
    }
}
