package dev.quorate.diagnosis.collect;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.cluster.start.StartRequirements;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what is wrong with the process of a running member. A deleted data directory is rarely seen, because etcd then exits within 30 seconds. */
final class ProcessFaults {

    /** Others are about a start only, or may be intended. */
    private static final Set<HostFact.Kind> HARMFUL = Set.of(
            HostFact.Kind.MISSING_DISK,
            HostFact.Kind.STORAGE,
            HostFact.Kind.PERMISSION,
            HostFact.Kind.USER,
            HostFact.Kind.CERTIFICATE);

    private ProcessFaults() {}

    /** @param lines as {@code process-settings} prints them */
    static List<HostFact> in(List<String> lines) {
        return lines.stream()
                .map(line -> line.split(" ", 2))
                .flatMap(words -> fact(words[0], words[words.length - 1]).stream())
                .toList();
    }

    /** A deleted file follows the path at which the process still has its database open. A snapshot would hang, because etcd opens that by its name. */
    private static Optional<HostFact> fact(String word, String detail) {
        return HostFact.ifKnown("process-" + word, (Object[]) detail.split(" ", word.equals("deleted") ? 2 : 1));
    }

    /** etcd opens its certificates for each connection, and new files as it goes. Open connections and files hide a fault until then. */
    static List<HostFact> ofFiles(NodeLayout layout, List<NodeLayout> peers) throws InterruptedException {
        StartRequirements.Result start = new StartRequirements(layout.node()).check(true);
        Stream<HostFact> faults = Stream.concat(
                        start.obstacles().stream(), new CertificatesInUse(layout).obstacles(peers).stream())
                .filter(obstacle -> HARMFUL.contains(obstacle.kind()))
                .map(obstacle -> new HostFact(HostFact.Kind.AT_RISK, obstacle.id(), obstacle.details()));
        return Stream.concat(faults, start.unchecked().stream().map(what -> HostFact.of(HostFact.Kind.UNKNOWN, what)))
                .toList();
    }
}
