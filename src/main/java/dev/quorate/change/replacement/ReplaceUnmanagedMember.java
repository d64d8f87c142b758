package dev.quorate.change.replacement;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.membership.LeaveStages;
import dev.quorate.change.membership.SaveSnapshot;
import dev.quorate.change.operation.ApiOperation;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.change.step.member.AddMember;
import dev.quorate.change.step.member.AwaitMemberStart;
import dev.quorate.change.step.member.CheckRejoin;
import dev.quorate.change.step.member.DisarmStaleAlarm;
import dev.quorate.change.step.member.OwnWrites;
import dev.quorate.change.step.member.PromoteMember;
import dev.quorate.change.step.member.RemoveMember;
import dev.quorate.change.step.member.ReportAlarms;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.Replacement;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of {@link ReplaceMember} that needs only etcd's API. The operator clears the member's data and starts it, while this
 * operation waits.
 *
 * @param record the file for {@code replacement}
 * @param directory the cluster's state directory, for the snapshot
 * @param flags with which commands reach this cluster, each with a space before it
 */
public record ReplaceUnmanagedMember(
        Replacement replacement,
        Path record,
        Path directory,
        String flags,
        OperationTools tools,
        SnapshotTaker snapshots)
        implements ApiOperation {

    private static final Duration CHECK_EVERY = Duration.ofMillis(500);

    @Override
    public String name() {
        return "member replace";
    }

    @Override
    public List<Stage> plan(RunningCluster cluster, ClusterState state) {
        MemberIdentity former = replacement.former();
        MemberIdentity successor = replacement.successor(state);
        RunningCluster staying = cluster.at(others(state, former, successor));
        RunningCluster waiting = staying.with(new Polling(tools.pause(), OperationTools.TO_CATCH_UP, CHECK_EVERY));
        Path file = SaveSnapshot.file(
                directory, "removing-" + former.name().replaceAll("[^A-Za-z0-9._-]", "-"), tools.timestamp());
        var snapshot = new SaveSnapshot(tools.here(), file, staying, snapshots, LeaveStages.removalOf(former));
        return Stage.sequence(
                List.of(
                        Stage.of(new CheckRejoin(
                                former, cluster, "recover" + flags, false, OwnWrites.KEEP_IF_RESPONDING)),
                        CheckPreconditions.of(former.name(), List.of(LeaveStages.removeMember(former, staying))),
                        keep("record the replacement", Optional.of(replacement.json()))),
                LeaveStages.membership(former, snapshot, cluster),
                List.of(
                        Stage.of(add(successor, staying, state)),
                        Stage.of(new AwaitMemberStart(successor, waiting)),
                        Stage.of(new PromoteMember(successor, waiting)),
                        Stage.of(new DisarmStaleAlarm(former.name(), cluster)),
                        Stage.of(new ReportAlarms(staying, "recover" + flags)),
                        keep("delete the record", Optional.empty())));
    }

    /** The endpoints of the other voting members. A learner refuses most requests, and a removed member stops. */
    private static List<Endpoint> others(ClusterState state, MemberIdentity former, MemberIdentity successor) {
        List<Endpoint> others = state.members().stream()
                .filter(other -> other.votes() && other.status().isPresent())
                .filter(other -> !former.is(other.member()) && !successor.is(other.member()))
                .flatMap(other -> other.endpoint().stream())
                .toList();
        if (others.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "cannot replace %s: no other voting member is responding, so there is no data to copy"
                            .formatted(former.name()),
                    "connect to the other members; if there are none, run 'recover --snapshot FILE'");
        }
        return others;
    }

    /** etcd accepts one learner at a time, so a dry run must not count the one that is about to be removed. */
    private Step add(MemberIdentity successor, RunningCluster staying, ClusterState state) {
        Step add = new AddMember(successor, staying);
        MemberIdentity former = replacement.former();
        if (former.among(state.listed()).filter(Member::learner).isEmpty()) {
            return add;
        }
        return Deferred.until(
                add,
                RemoveMember.AWAITED,
                () -> former.among(staying.probe().listed()).isEmpty());
    }

    private Stage keep(String title, Optional<String> content) {
        return Stage.of(new KeepRecord(tools.here(), title, record, content));
    }

    @Override
    public Risk risk(PlanReport preview) {
        String name = replacement.name();
        boolean removes = preview.outcomes().stream()
                .anyMatch(outcome ->
                        outcome.step() instanceof RemoveMember && !(outcome.before() instanceof StepState.Done));
        if (!removes) {
            return new Risk.Disruption(
                    "this continues the replacement of %s. No member will be removed".formatted(name));
        }
        return new Risk.Loss(
                ("%s will be removed from the cluster and added again. You must then start it without its"
                                + " data. Writes that only %s has will be lost")
                        .formatted(name, name),
                name);
    }

    @Override
    public PlanListener listener(Invocation invocation) {
        return new PlanListener() {
            @Override
            public void stepApplying(Step step) {
                if (step instanceof AwaitMemberStart start) {
                    instructions(start).forEach(invocation::note);
                }
            }
        };
    }

    private List<String> instructions(AwaitMemberStart start) {
        String name = Quoting.of(replacement.name());
        List<String> lines = new ArrayList<>(List.of(
                "%s was added to the cluster again. Now do this where it runs:".formatted(name),
                "  1. Stop etcd, and make sure that nothing restarts it.",
                "  2. Move aside what is in its data directory, and any WAL directory. Do this even if the data",
                "     was lost: a failed start leaves files that etcd cannot join with.",
                "  3. Start etcd with these settings. Change them where they are set now; as flags, they are",
                "     --name, --initial-cluster, --initial-advertise-peer-urls and --initial-cluster-state."));
        start.variables().forEach(variable -> lines.add("       " + variable));
        lines.add(("Waiting up to %d minutes for etcd to start. It is safe to press Ctrl-C and run the same"
                        + " command later.")
                .formatted(OperationTools.TO_CATCH_UP.toMinutes()));
        return lines;
    }
}
