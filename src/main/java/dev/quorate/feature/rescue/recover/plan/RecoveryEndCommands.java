package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.change.home.ClusterChoice;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.view.PlanHash;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.passphrase.SudoFlags;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** {@code recover fence} and {@code recover abort}. */
final class RecoveryEndCommands implements CommandGroup {
    private static final String FENCE = """
        Members that a recovery has left out still have the old data. If a majority of them comes back, they form the old \
        cluster again and take writes. This command stops them, keeps them from starting at boot, and saves the data of \
        the old cluster as a snapshot in the folder 'stray' of the cluster. Their data stays on their hosts.

        Hosts that do not answer are left out with a warning. 'member replace' then adds a member again.\
        """;
    private static final String ABORT = """
        Ends a recovery that was interrupted, deletes its temporary files, and says what remains. If fewer than a majority \
        of the members have their new data, all get their old data back. Otherwise the new cluster may have taken writes, \
        and keeps its data. If a host does not answer, or the cluster serves, no data is moved.

        No member is started, and no data of a member is deleted.\
        """;

    private final SharedServices shared;
    private final ClusterChoice choice;

    RecoveryEndCommands(SharedServices shared) {
        this.shared = shared;
        this.choice = new ClusterChoice(shared.home(), shared.sessions());
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command(FenceCluster.NAME, "Stops the members that a recovery left out, and saves their data")
                        .details(FENCE)
                        .runs(line -> shared.operations().run(line, choice.cluster(line), new FenceCluster())),
                command(AbortRecovery.NAME, "Gives up an unfinished recovery")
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

    private void abort(Invocation line) throws Exception {
        KnownCluster cluster = choice.cluster(line);
        Optional<RecoveryRecord> record = RecoveryRecord.read(cluster.home());
        if (record.isPresent()) {
            shared.operations().run(line, cluster, new AbortRecovery(record.get()));
        } else if (Files.exists(cluster.home().recovery()) && !line.dryRun()) {
            RecoveryRecord.delete(cluster.home());
            line.note("the record of the recovery was damaged and is deleted; no data was moved");
        } else {
            line.note("no unfinished recovery of %s is on record on this machine"
                    .formatted(cluster.spec().name()));
        }
    }
}
