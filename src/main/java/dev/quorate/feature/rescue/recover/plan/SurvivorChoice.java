package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.cluster.node.Node;
import dev.quorate.diagnosis.evidence.CombinedData;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The members whose data a new cluster may be made from.
 *
 * @param cluster its name
 * @param voters number of members that the cluster had
 * @param from the member that the operator has chosen, whatever the others have
 * @param snapshots files on this machine that a member's log may continue
 */
record SurvivorChoice(String cluster, List<Node> nodes, int voters, Optional<String> from, List<Path> snapshots) {

    SurvivorChoice {
        nodes = List.copyOf(nodes);
    }

    Survivors read() throws InterruptedException {
        List<Survivor> chosen = from.isEmpty()
                ? Survivors.ofTheCluster(Survivors.look(nodes), voters)
                : Survivors.look(nodes.stream()
                        .filter(node -> node.name().equals(from.get()))
                        .toList());
        boolean needsOthers =
                from.isPresent() && chosen.stream().anyMatch(each -> each.data().mayGainByOtherDatabase());
        var combined = new CombinedData(
                (needsOthers ? Survivors.look(nodes) : chosen)
                        .stream().collect(Collectors.toMap(each -> each.node().name(), Survivor::data)),
                snapshots);
        List<Survivor> best = new ArrayList<>();
        for (Survivor each : chosen) {
            best.add(new Survivor(each.node(), combined.bestFor(each.data())));
        }
        return Survivors.ranked(best, voters);
    }

    /** Why no new cluster may be made from {@code found}; empty if one may. */
    Optional<StepState> refusal(Survivors found) {
        if (found.found().isEmpty()) {
            String nobody = from.map(member -> member + " has no").orElse("no member has");
            List<String> reasons = new ArrayList<>(List.of(nobody + " data that etcd can start with"));
            reasons.addAll(found.losses());
            return Optional.of(StepState.blocked(
                    String.join("; ", reasons),
                    from.isPresent()
                            ? "to see the data of each member, run: recover " + cluster
                            : "restore a snapshot: recover restore FILE " + cluster));
        }
        return from.isPresent() ? Optional.empty() : found.refusal(cluster);
    }
}
