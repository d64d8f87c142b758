package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.ChangeRecord;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.runner.ChangeAbort;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.passphrase.PassphraseFlags;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code cluster pause}, {@code resume} and {@code abort}.
 *
 * @param handlers returns what continues a change of each kind
 */
record RollingCommands(
        ClusterChoice choice,
        Supplier<OperationRunner> operations,
        Function<ChangeOrder.Kind, ChangeOrder.Handler> handlers)
        implements CommandGroup {
    private static final String PAUSE = """
            Pauses 'cluster restart', 'cluster up', 'cluster upgrade', 'cluster downgrade' or 'pki rotate-ca', even if the command is running in another console or on another machine. That command finishes the current member and then exits with status 1. Other rolling changes are refused until the paused change is resumed or aborted.

              cluster pause prod""";
    private static final String RESUME = """
            Finds the paused or interrupted change on the hosts, shows the remaining steps, and asks for confirmation. Works on any machine that has joined the cluster with 'cluster adopt'. For 'pki rotate-ca', that machine must have the new CA. If the console that started the change is still running, it stops before the next member.

              cluster resume prod
              cluster resume prod --dry-run""";
    private static final String ABORT = """
            The console that is running the change finishes the current member and then stops. Nothing is undone. The command also abandons a change that was interrupted, so that 'status' no longer reports it. It cannot stop a running shrink, grow, replacement, renewal or recovery. To roll back an unfinished upgrade, use 'cluster downgrade'.

              cluster abort prod""";

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                ClusterCommands.command(
                                choice, "pause", "Pauses a rolling change before the next member", Effect.WRITES)
                        .details(PAUSE)
                        .runs(this::pause),
                ClusterCommands.command(
                                choice,
                                "resume",
                                "Continues a rolling change that was paused or interrupted",
                                Effect.DISRUPTS)
                        .details(RESUME)
                        .flags(
                                MemberChanges.PARK,
                                RollingFlags.OUTAGE,
                                PassphraseFlags.FILE,
                                PassphraseFlags.ENVIRONMENT)
                        .flags(PlanHash.APPROVE)
                        .runs(this::resume),
                ClusterCommands.command(
                                choice, "abort", "Aborts a rolling change before the next member", Effect.WRITES)
                        .details(ABORT)
                        .runs(this::abort));
    }

    private void pause(Invocation invocation) throws InterruptedException {
        KnownCluster cluster = choice.cluster(invocation);
        ChangeOrder order = setPaused(invocation, cluster);
        invocation.note("%s %s before the next member"
                .formatted(order.title(), invocation.dryRun() ? "would pause" : "will pause"));
        invocation.note("to continue, run: cluster resume " + cluster.spec().name());
    }

    private KnownCluster current(Invocation invocation, boolean urgent) throws InterruptedException {
        KnownCluster cluster = choice.cluster(invocation);
        operations.get().access().requireCurrentCopy(invocation, cluster, urgent);
        return cluster;
    }

    private void abort(Invocation invocation) throws Exception {
        KnownCluster cluster = current(invocation, true);
        if (!new ChangeAbort(operations.get(), invocation, cluster).run()) {
            throw noRollingChange(cluster);
        }
    }

    private ChangeOrder setPaused(Invocation invocation, KnownCluster cluster) throws InterruptedException {
        return operations.get().access().withRecords(cluster, records -> {
            ChangeRecord change = open(records, cluster);
            if (!invocation.dryRun()) {
                records.set(change, ChangeRecord.State.PAUSED);
            }
            return change.order();
        });
    }

    private void resume(Invocation invocation) throws Exception {
        KnownCluster cluster = current(invocation, false);
        ChangeRecord change = operations.get().access().withRecords(cluster, records -> open(records, cluster));
        invocation.note("%s was %s by %s"
                .formatted(
                        change.order().title(),
                        change.state() == ChangeRecord.State.PAUSED ? "paused" : "started",
                        change.console()));
        handlers.apply(change.order().kind()).run(invocation, cluster, change.order());
    }

    private static ChangeRecord open(ChangeRecords records, KnownCluster cluster) throws InterruptedException {
        return records.open().orElseThrow(() -> noRollingChange(cluster));
    }

    private static OperatorException noRollingChange(KnownCluster cluster) {
        Hint hint = UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                .findFirst()
                .map(operation -> Hint.repeat(operation.text()))
                .orElseGet(() -> Hint.repeat(
                        "only a rolling restart, change of settings, upgrade, downgrade or CA rotation can be paused or resumed;"
                                + " to continue another command that was interrupted, run it again"));
        return OperatorException.of(ExitCode.ERROR, "no rolling change of " + cluster.name() + " is in progress", hint);
    }
}
