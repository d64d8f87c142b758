package dev.quorate.feature.admin.space;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.runner.ApiOperationRunner;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs {@code space recover} if it is needed, and reports what took the space. */
record SpaceRecovery(
        SpaceSurvey survey,
        PolicyFlags policies,
        SnapshotDestination snapshots,
        Supplier<ApiOperationRunner> operations) {

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * Where snapshots are saved, and what saves them.
     *
     * @param clock for the time in their names
     */
    record SnapshotDestination(Sessions sessions, StateDirectory home, Clock clock, SnapshotTaker taker) {

        Path file(long clusterId) {
            Path folder = sessions.current().cluster().map(home::cluster).orElseGet(() -> home.seen(clusterId));
            return folder.resolve("snapshots").resolve("full-" + TIMESTAMP.format(clock.instant()) + ".db");
        }
    }

    void run(Invocation line) throws Exception {
        long keep = line.get(SpaceCommands.KEEP);
        if (keep < 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "invalid --keep " + keep + ": the newest revision cannot be compacted",
                    "use --keep 1 to keep only the current values");
        }
        ClusterState state = survey.state();
        List<MemberSpace> before = survey.members(state);
        if (!SpaceReport.exceeded(state) && !SpaceReport.nearlyFull(before)) {
            line.note("nothing to recover: the NOSPACE alarm is not active, and no database is nearly full");
            return;
        }
        DefragPolicy policy = policies.policy(line, state, DefragRule.SCARCE);
        operations.get().run(line, new RecoverSpace(file(line, state), snapshots.taker(), keep, policy));
        if (!line.dryRun()) {
            tell(line, before);
        }
    }

    private Optional<Path> file(Invocation line, ClusterState state) {
        if (line.get(SpaceCommands.NO_SNAPSHOT)) {
            return Optional.empty();
        }
        return Optional.of(line.get(SpaceCommands.SNAPSHOT).orElseGet(() -> snapshots.file(state.clusterId())));
    }

    private void tell(Invocation line, List<MemberSpace> before) throws InterruptedException {
        SpaceReport report = survey.report();
        line.print(SpaceView.of(report, line));
        line.note("old revisions were removed; all current keys were kept");
        line.note(new RecoveredSpace(before, report.members()).text());
    }
}
