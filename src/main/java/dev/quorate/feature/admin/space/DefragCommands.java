package dev.quorate.feature.admin.space;

import dev.quorate.change.runner.ApiOperationRunner;
import dev.quorate.change.view.PlanHash;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The command {@code defrag}. */
final class DefragCommands implements CommandGroup {

    private static final Flag<Boolean> CLUSTER =
            Flag.bool("cluster", "defragments all endpoints of the member list instead of the session's");
    private static final Flag<Boolean> ROLLING =
            Flag.bool("rolling", "plans the whole cluster: each member waits until the one before has caught up");
    private static final Flag<Optional<DefragRule>> WHEN = Flag.optional(
            "when",
            ValueType.of("rule", DefragRule::parse),
            "as --rolling, only members for which this holds: 'fragmented > 40% || free > 200MiB'");

    private final RollingDefrag defrag;
    private final SpaceSurvey survey;
    private final PolicyFlags policies;
    private final Supplier<ApiOperationRunner> operations;

    DefragCommands(
            RollingDefrag defrag, SpaceSurvey survey, PolicyFlags policies, Supplier<ApiOperationRunner> operations) {
        this.defrag = defrag;
        this.survey = survey;
        this.policies = policies;
        this.operations = operations;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("defrag", "Defragments databases, which returns free space to the file system")
                .sends("Maintenance.MoveLeader", "Maintenance.Defragment")
                .group("Space")
                .answeredByMembers()
                .effect(Effect.DISRUPTS)
                .details("""
                        One member after another, the leader last: a member does not respond while it is being defragmented.

                        With --rolling the plan is shown first. The leader hands over before its turn, the next member begins \
                        when the last one has caught up, and a member is refused where its disk has no room for the new file, \
                        where there would be no quorum, or where its release of etcd can corrupt data by it. Members with no \
                        more than 10% free space are left alone; --when sets another rule, of fragmented and full (%), free, \
                        used and size (kB, MB, GB, KiB, MiB, GiB), with &&, || and brackets. Space that a compaction \
                        has freed is counted from the next write on.

                          defrag --rolling --dry-run
                          defrag --when 'fragmented > 40% || free > 200MiB'
                        """)
                .flags(CLUSTER, ROLLING, WHEN, PolicyFlags.ALLOW_OUTAGE, PolicyFlags.FORCE)
                .flags(PlanHash.APPROVE)
                .runs(this::defragment));
    }

    private void defragment(Invocation line) throws Exception {
        if (line.get(ROLLING) || line.get(WHEN).isPresent()) {
            DefragRule rule = line.get(WHEN).orElse(DefragRule.USUAL);
            operations.get().run(line, new DefragmentCluster(policies.policy(line, survey.state(), rule)));
            return;
        }
        PlanHash.requireNone(line, ROLLING);
        if (line.dryRun()) {
            defrag.preview(line.get(CLUSTER)).forEach(line::note);
            return;
        }
        Defragmented done = defrag.run(line.get(CLUSTER));
        line.print(new DefragView(done));
        done.report(line);
    }
}
