package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.runner.ApiOperationRunner;
import dev.quorate.change.view.PlanHash;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The command {@code defrag}. */
record DefragCommands(
        RollingDefrag defrag,
        SpaceSurvey survey,
        PolicyFlags policies,
        Supplier<ApiOperationRunner> operations,
        Supplier<OfflineDefrag> offline)
        implements CommandGroup {

    private static final Flag<Boolean> CLUSTER =
            Flag.bool("cluster", "defragments all endpoints in the member list instead of the session's endpoints");
    private static final Flag<Boolean> ROLLING = Flag.bool(
            "rolling",
            "defragments the whole cluster with a plan, and waits for each member to catch up before the next");
    private static final Flag<Optional<DefragRule>> WHEN = Flag.optional(
            "when",
            ValueType.of("rule", DefragRule::parse),
            "like --rolling, but only for members that match a rule such as 'fragmented > 40% || free" + " > 200MiB'");
    private static final Flag<Optional<String>> DATA_DIRECTORY = Flag.optional(
            "data-dir",
            ValueTypes.TEXT.named("directory").completing(CompletionKind.DIRECTORY),
            "defragments this data directory of a stopped member on this machine, with etcdutl");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("defrag", "Defragments databases, which returns free space to the file system")
                .sends("Maintenance.MoveLeader", "Maintenance.Defragment")
                .group("Space")
                .answeredByMembers()
                .effect(Effect.DISRUPTS, values -> values.given(DATA_DIRECTORY) ? Effect.READS : Effect.DISRUPTS)
                .details("""
                        Defragments one member at a time, the leader last. A member does not respond while it is being defragmented.

                        With --rolling, the plan is shown first. The leader transfers its leadership before it is defragmented. Each member must catch up before the next member starts. Quorate refuses to defragment a member if its disk has no room for the new file, if the cluster would lose its quorum, or if defragmentation can corrupt data in its version of etcd.

                        Members with 10% free space or less are skipped. Use --when to specify another rule. A rule can compare fragmented and full (in %), and free, used and size (in kB, MB, GB, KiB, MiB or GiB). Combine comparisons with &&, || and parentheses. etcd counts the space freed by a compaction only after further writes, so Quorate first grants and revokes two empty leases. A dry run does not, and may show less free space.

                          defrag --rolling --dry-run
                          defrag --when 'fragmented > 40% || free > 200MiB'
                          defrag --data-dir /var/lib/etcd
                        """)
                .flags(CLUSTER, ROLLING, WHEN, PolicyFlags.ALLOW_OUTAGE, PolicyFlags.FORCE)
                .flags(DATA_DIRECTORY, PlanHash.APPROVE)
                .inScripts(DefragCommands::requireOneTarget)
                .runs(this::defragment));
    }

    private static void requireOneTarget(Values values) {
        if (values.given(DATA_DIRECTORY)
                && Stream.of(CLUSTER, ROLLING, WHEN, PlanHash.APPROVE).anyMatch(values::given)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--data-dir cannot be combined with --cluster, --rolling, --when or --approve",
                    "omit --data-dir to defragment running members");
        }
    }

    private void defragment(Invocation invocation) throws Exception {
        requireOneTarget(invocation);
        if (invocation.get(DATA_DIRECTORY).isPresent()) {
            offline.get().run(invocation, Path.of(invocation.get(DATA_DIRECTORY).get()));
        } else if (invocation.get(ROLLING) || invocation.get(WHEN).isPresent()) {
            rolling(invocation);
        } else {
            direct(invocation);
        }
    }

    private void direct(Invocation invocation) throws Exception {
        PlanHash.requireNone(invocation, ROLLING);
        if (invocation.dryRun()) {
            defrag.preview(invocation.get(CLUSTER)).forEach(invocation::note);
            return;
        }
        Defragmented done = defrag.run(invocation.get(CLUSTER));
        invocation.print(new DefragView(done));
        done.report(invocation);
    }

    private void rolling(Invocation invocation) throws Exception {
        ClusterState state = survey.state();
        DefragRule rule = new SizeRefresh(survey.connections().client().leases(), Sleeper.real())
                .prepare(
                        invocation,
                        state.raised(Alarm.Type.NOSPACE),
                        invocation.get(WHEN).orElse(DefragRule.DEFAULT));
        operations.get().run(invocation, new DefragmentCluster(policies.policy(invocation, state, rule)));
    }
}
