package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.change.recovery.AbortRecovery;
import dev.quorate.change.recovery.FenceCluster;
import dev.quorate.change.recovery.RecoveryRecord;
import dev.quorate.change.runner.ShareJournal;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.file.SettingPath;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.Optional;

/** {@code recover fence} and {@code recover abort}. */
record RecoveryEndCommands(SharedServices shared, ClusterChoice choice) implements CommandGroup {
    private static final String FENCE = """
        Members that a recovery excluded still have the old data. If a majority of them comes back, they form the old cluster again and accept writes. This command stops them, prevents them from starting at boot, and saves the data of the old cluster as a snapshot in the cluster's 'stray' directory. Their data stays on their hosts.

        Unreachable hosts are skipped with a warning. Afterwards, use 'member replace' to add a member again.""";
    private static final String ABORT = """
        Aborts an interrupted recovery, deletes its temporary files, and reports the resulting state. If fewer than a majority of the members have their new data, all members get their old data back. Otherwise the new cluster keeps its data, because it may have accepted writes. If a host is unreachable, or the cluster is available, no data is moved.

        No member is started, and no member's data is deleted.""";

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command(FenceCluster.NAME, "Stops the members that a recovery excluded, and saves their data")
                        .details(FENCE)
                        .runs(invocation ->
                                shared.operations().run(invocation, choice.cluster(invocation), new FenceCluster())),
                command(AbortRecovery.NAME, "Aborts an unfinished recovery")
                        .details(ABORT)
                        .runs(this::abort));
    }

    private CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary)
                .example(words + " prod")
                .group("Recovery")
                .longRunning()
                .effect(Effect.DISRUPTS)
                .changes(choice::target)
                .arguments(ClusterChoice.NAME)
                .flags(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE);
    }

    private void abort(Invocation invocation) throws Exception {
        KnownCluster cluster = choice.cluster(invocation).draft().take(SettingPath::isDirectory);
        Optional<RecoveryRecord> record = RecoveryRecord.read(cluster.clusterDirectory());
        if (record.isPresent()) {
            shared.operations().run(invocation, cluster, new AbortRecovery(record.get()));
        } else if (cluster.clusterDirectory().has(StateFile.RECOVERY) && !invocation.dryRun()) {
            RecoveryRecord.delete(cluster.clusterDirectory());
            ShareJournal.run(shared.operations(), invocation, cluster);
            invocation.note("the recovery record was damaged and has been deleted; no data was moved");
        } else {
            shared.operations().access().requireCurrentCopy(invocation, cluster, true);
            invocation.note("this machine has no record of an unfinished recovery of %s".formatted(cluster.name()));
        }
    }
}
