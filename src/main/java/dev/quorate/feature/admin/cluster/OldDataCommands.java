package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import java.util.List;
import java.util.function.Supplier;

/** {@code cluster old-data}. */
record OldDataCommands(ClusterChoice choice, Supplier<OperationRunner> operations) implements CommandGroup {

    private static final Flag<Boolean> DELETE =
            Flag.bool("delete", "deletes the old data that the cluster is proved to have, after confirmation");

    private static final String DETAILS = """
            A repair moves the data of a member aside, and never deletes it. This command lists those directories with their age and size. It reads each one completely, and compares its keys with the running cluster. A directory is deletable only if all members are healthy, and the cluster has its keys or their later changes. With --delete, the exit status is 1 if a directory had to be kept.
              cluster old-data prod
              cluster old-data prod --delete""";

    @Override
    public List<CommandSpec> commands() {
        return List.of(ClusterCommands.command(
                        choice,
                        "old-data",
                        "Lists or deletes the old data that repairs have moved aside",
                        Effect.DESTROYS)
                .effect(Effect.DESTROYS, values -> values.get(DELETE) ? Effect.DESTROYS : Effect.READS)
                .flags(DELETE, PlanHash.APPROVE)
                .details(DETAILS)
                .runs(invocation -> {
                    KnownCluster cluster = choice.cluster(invocation);
                    OldDataSurvey found = OldDataSurvey.of(operations.get().access(), cluster);
                    if (invocation.get(DELETE)) {
                        delete(invocation, cluster, found);
                    } else {
                        list(invocation, cluster, found);
                    }
                }));
    }

    private void list(Invocation invocation, KnownCluster cluster, OldDataSurvey found) {
        if (!found.rows().isEmpty() || !invocation.brief()) {
            invocation.print(new OldDataView(
                    found.rows(), operations.get().access().tools().clock().instant()));
        }
        found.refusals().forEach(invocation::note);
        if (!found.deletable().isEmpty()) {
            invocation.note(
                    "to delete the deletable directories, run: cluster old-data %s --delete".formatted(cluster.name()));
        }
        conclude(invocation, cluster, found);
    }

    private void delete(Invocation invocation, KnownCluster cluster, OldDataSurvey found) throws Exception {
        if (!found.deletable().isEmpty()) {
            operations.get().run(invocation, cluster, new OldDataCleanup(cluster.name(), found.deletable()));
        }
        found.refusals().forEach(invocation::note);
        conclude(invocation, cluster, found);
        int kept = found.rows().size() - found.deletable().size();
        if (kept > 0) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "%d of %d directories cannot be deleted safely"
                            .formatted(kept, found.rows().size()));
        }
    }

    private static void conclude(Invocation invocation, KnownCluster cluster, OldDataSurvey found) {
        found.requireComplete();
        if (found.rows().isEmpty()) {
            invocation.note("the hosts of %s have no old data".formatted(cluster.name()));
        }
    }
}
