package dev.quorate.cluster;

import dev.quorate.command.Invocation;
import dev.quorate.operation.ClusterChoice;
import dev.quorate.operation.KnownCluster;
import dev.quorate.operation.OperationRunner;
import dev.quorate.operation.PlanOptions;
import dev.quorate.operation.SnapshotTaker;
import dev.quorate.passphrase.Passphrases;
import dev.quorate.session.ClusterContexts;
import java.util.function.Supplier;

/** What the commands that replace, move, add and remove members have in common. */
record MemberChanges(
        ClusterChoice choice,
        Supplier<OperationRunner> operations,
        Supplier<Passphrases> passphrases,
        Supplier<ClusterContexts> contexts,
        SnapshotTaker snapshots) {

    PlanOptions options(Invocation line) {
        return new PlanOptions(
                line.get(ClusterCommands.PARK), false, passphrases.get().once(line));
    }

    /** Lets the saved connection follow members that have new addresses. */
    void updateConnection(Invocation line, KnownCluster changed) {
        if (line.dryRun()) {
            return;
        }
        contexts.get().update(changed.spec().name(), operations.get().connection(changed));
    }
}
