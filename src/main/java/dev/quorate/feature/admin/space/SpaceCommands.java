package dev.quorate.feature.admin.space;

import dev.quorate.change.view.PlanHash;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The commands {@code space} and {@code space recover}. */
final class SpaceCommands implements CommandGroup {

    private static final String GROUP = "Space";

    static final Flag<Optional<Path>> SNAPSHOT = Flag.optional(
            "snapshot",
            ValueType.of("file", Path::of).completing(CompletionKind.SNAPSHOT),
            "where the snapshot is saved; by default among what is kept of the cluster");
    static final Flag<Boolean> NO_SNAPSHOT = Flag.bool("no-snapshot", "saves none before the history is compacted");
    static final Flag<Long> KEEP =
            Flag.value("keep", ValueTypes.DECIMAL.named("revisions"), 1L, "how many of the newest revisions to keep");

    private final SpaceSurvey survey;
    private final SpaceRecovery recovery;

    SpaceCommands(SpaceSurvey survey, SpaceRecovery recovery) {
        this.survey = survey;
        this.recovery = recovery;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("space", "Shows how full the databases are, and what fills them")
                        .example("space")
                        .group(GROUP)
                        .answeredByMembers()
                        .details("""
                                A row for each member, then the prefixes with most data, the keys written most often, leases \
                                without keys, how fast the database grows, and what to do next. If old revisions or leases take \
                                more than the keys do, it says so. FULL is the size of the file against the quota; the column \
                                free is the part of the file that defrag frees, not the room that is left.

                                Not all keys are read: a few values of each prefix are, and the rest is estimated. Growth is \
                                known once consoles have seen the cluster for ten minutes.
                                """)
                        .runs(this::show),
                CommandSpec.named("space recover", "Makes a cluster with a full database writable again")
                        .group(GROUP)
                        .answeredByMembers()
                        .longRunning()
                        .effect(Effect.DESTROYS)
                        .details("""
                                In one plan, which is shown first: save a snapshot, compact the history, defragment one member \
                                after another, the leader last, disarm NOSPACE, and write and read a key. Then it shows what took \
                                the space. Needs endpoints only. Running it again goes on where it was broken off.

                                  space recover --dry-run
                                  space recover --keep 1000
                                """)
                        .flags(SNAPSHOT, NO_SNAPSHOT, KEEP, PolicyFlags.ALLOW_OUTAGE, PolicyFlags.FORCE)
                        .flags(PlanHash.APPROVE)
                        .runs(recovery::run));
    }

    private void show(Invocation line) throws InterruptedException {
        SpaceReport report = survey.report();
        line.print(SpaceView.of(report, line));
        report.silent().forEach(member -> line.note(member + " does not answer: status shows why"));
    }
}
