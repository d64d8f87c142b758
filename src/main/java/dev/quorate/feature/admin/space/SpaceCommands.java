package dev.quorate.feature.admin.space;

import dev.quorate.change.view.PlanHash;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The commands {@code space} and {@code space recover}. */
record SpaceCommands(SpaceSurvey survey, SpaceRecovery recovery) implements CommandGroup {

    private static final String GROUP = "Space";

    static final Flag<Optional<Path>> SNAPSHOT = Flag.optional(
            "snapshot",
            ValueType.of("file", Path::of).completing(CompletionKind.SNAPSHOT),
            "file to save the snapshot to (default: a file in the cluster's state directory)");
    static final Flag<Boolean> NO_SNAPSHOT = Flag.bool("no-snapshot", "does not save a snapshot before compacting");
    static final Flag<Long> KEEP =
            Flag.value("keep", ValueTypes.DECIMAL.named("revisions"), 1L, "number of recent revisions to keep");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("space", "Shows how full the databases are, and what fills them")
                        .arguments(ConsoleFlags.CLUSTER)
                        .example("space")
                        .group(GROUP)
                        .answeredByMembers()
                        .details("""
                                Shows a row for each member, then the prefixes with the most data, the most frequently written keys, leases without keys, how fast the database grows, and what to do next. Also reports if old revisions or leases use more space than the keys. FULL is the size of the database file as a percentage of the quota. The column FREED BY DEFRAG is the part of the file that defrag would release. It is not the space that remains below the quota.

                                Sizes are estimated from a few values of each prefix, so not all keys are read. The growth rate is available after Quorate has observed the cluster for ten minutes.
                                """)
                        .runs(this::show),
                CommandSpec.named("space recover", "Makes a cluster with a full database writable again")
                        .group(GROUP)
                        .answeredByMembers()
                        .longRunning()
                        .effect(Effect.DESTROYS)
                        .details("""
                                Shows a plan and then runs it. The plan saves a snapshot, compacts the history, defragments one member at a time (the leader last), disarms the NOSPACE alarm, and checks that a key can be written and read. The command then shows what used the space. If the current keys alone exceed the quota of a member, it keeps the history and stops. It needs only the endpoints, not SSH access. If it is interrupted, run it again to continue.

                                  space recover --dry-run
                                  space recover --keep 1000
                                """)
                        .flags(SNAPSHOT, NO_SNAPSHOT, KEEP, PolicyFlags.ALLOW_OUTAGE, PolicyFlags.FORCE)
                        .flags(PlanHash.APPROVE)
                        .runs(recovery::run));
    }

    private void show(Invocation invocation) throws InterruptedException {
        SpaceReport report = survey.report();
        invocation.print(SpaceView.of(report, invocation));
        report.silent().forEach(member -> invocation.note(member + " is not responding; run 'status' to see why"));
    }
}
