package dev.quorate.feature.practice.drill;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.file.ClusterFiles;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** When a drill may start or end. */
final class DrillRules {

    private static final int FEWEST_MEMBERS = 3;

    private DrillRules() {}

    static boolean isSandbox(KnownCluster cluster) {
        return cluster.name().equals(ClusterFiles.PRACTICE)
                && MemberRuntime.of(cluster.spec()).site().isLocal();
    }

    /** {@code --yes} is typed out of habit, and does not say which cluster was meant. */
    static void requireNamed(Invocation invocation, KnownCluster cluster, Drill drill) {
        if (invocation.assumeYes()
                && !invocation.dryRun()
                && !isSandbox(cluster)
                && invocation.get(ClusterChoice.NAME).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a drill breaks %s, so you must specify the name of the cluster together with --yes"
                            .formatted(cluster.name()),
                    "run drill start %s %s --yes".formatted(drill.word(), cluster.name()));
        }
    }

    static void requireNoDrill(KnownCluster cluster) {
        DrillRecord.find(cluster.clusterDirectory()).ifPresent(running -> {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the drill %s is still running on %s".formatted(running.shownName(), cluster.name()),
                    "end that drill first: drill end " + cluster.name());
        });
    }

    static void requireFit(KnownCluster cluster, Drill drill) {
        MemberOwner.require(OwnerTask.DRILL, cluster.spec());
        if (drill.needsOwnHosts()) {
            String others = Stream.of(Drill.values())
                    .filter(other -> !other.needsOwnHosts())
                    .map(Drill::word)
                    .collect(Collectors.joining(", "));
            MemberOwner.require(
                    OwnerTask.DRILL_ON_FILES, cluster.spec(), Map.of("drill", drill.word(), "others", others));
        }
    }

    static void requireBuilt(KnownCluster cluster) {
        String name = cluster.name();
        if (cluster.isNew()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, name + " has not been created yet", "run cluster up " + name);
        }
        if (cluster.spec().members().size() < FEWEST_MEMBERS) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a drill requires at least %d members, but %s has %d"
                            .formatted(
                                    FEWEST_MEMBERS,
                                    name,
                                    cluster.spec().members().size()),
                    "add members: cluster grow NAME=ADDRESS");
        }
    }

    /** If the file has places where the member has never been, it is not known which host has the data that counts. */
    static Step checkInPlace(NodeLayout member) {
        return new CheckRequirement(
                member.name(),
                () -> member.move().isEmpty(),
                "the cluster file has a new address, port or directory that is not in use yet",
                "complete that change, or undo it in the cluster file");
    }
}
