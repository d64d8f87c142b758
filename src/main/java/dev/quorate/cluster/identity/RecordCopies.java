package dev.quorate.cluster.identity;

import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import java.nio.charset.StandardCharsets;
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

    public static RecordCopies read(ClusterDirectory cluster, List<Node> nodes) throws InterruptedException {
        List<Optional<ClusterRecord>> found =
                ParallelWork.onHosts(nodes, node -> OnDemandHost.unlessSpared(() -> on(node)));
        Map<String, ClusterRecord> onHosts = new LinkedHashMap<>();
        for (int index = 0; index < nodes.size(); index++) {
            String name = nodes.get(index).name();
            found.get(index).ifPresent(record -> onHosts.put(name, record));
        }
        return new RecordCopies(in(cluster), onHosts);
    }

    /** The copy on the host of {@code node}. */
    public static Optional<ClusterRecord> on(Node node) throws InterruptedException {
        return node.files().present(file(node)).flatMap(found -> RecordText.parse(found.text()));
    }

    /** The copy on this machine. */
    public static Optional<ClusterRecord> in(ClusterDirectory cluster) {
        return cluster.state(StateFile.IDENTITY).read(RecordText::parse).value();
    }

    /** Like {@link #in}, but empty unless members are left out. Every line that connects asks this, so others are not parsed. */
    public static Optional<ClusterRecord> withLeftOut(ClusterDirectory cluster) {
        return cluster.state(StateFile.IDENTITY)
                .text()
                .filter(text -> text.contains("\nleft-out "))
                .flatMap(RecordText::parse);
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

    /** Writes {@code record} on this machine. */
    public static void write(ClusterRecord record, ClusterDirectory cluster) {
        cluster.state(StateFile.IDENTITY).write(RecordText.of(record));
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
