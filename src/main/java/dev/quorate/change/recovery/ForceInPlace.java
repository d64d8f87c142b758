package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.identity.CheckHostIdentity;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.records.RecordCluster;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.change.recovery.clients.PresentState;
import dev.quorate.change.step.host.CheckBinaries;
import dev.quorate.change.step.host.PrepareLogDirectory;
import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.ProperName;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Continues a cluster that has lost its quorum on the original data of one member, as etcd's documentation does. The cluster keeps
 * its ID and its revisions. {@link RejoinMembers} follows.
 */
public record ForceInPlace(KnownCluster cluster, NodeSpec survivor, Recovery recovery) implements RecoveryOperation {
    /** @throws OperatorException if systemd does not run the members, or {@code survivor} is left out */
    public ForceInPlace {
        MemberOwner.require(OwnerTask.FORCE_IN_PLACE, cluster.spec());
        if (!recovery.members(cluster.spec()).contains(survivor)) {
            MemberOwner.Reservation error = MemberOwner.Reservation.NO_START_IN_PLACE;
            throw OperatorException.of(ExitCode.INVALID_INPUT, error.reason(), error.procedure());
        }
    }

    @Override
    public String name() {
        return ForceNewCluster.NAME;
    }

    @Override
    public void survey(OperationContext context) throws InterruptedException {
        recovery.apiServers().survey(context);
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        cluster.requireSameTls();
        NodeLayout member = context.reached().stream()
                .filter(layout -> layout.member().equals(survivor))
                .findFirst()
                .orElseGet(() -> context.layout(survivor, State.NEW));
        List<Node> nodes = OperationContext.nodes(context.reached());
        var deleted = new DeletedDatabases(nodes);
        var outage = new RecoveryOutage(
                new RecoveryMeans(context.only(List.of(member)), List.of()),
                context.etcd(),
                recovery.hasOldData(context));
        return List.of(
                recovery.excluded(context).check(),
                CheckHostIdentity.of(context, context.reached()),
                Stage.of(new CheckBinaries(member.node())),
                Stage.of(new CheckInPlace(
                        cluster, member.node(), nodes, context.all().size())),
                recovery.clients().check(context.name(), () -> aboutClients(member.node())),
                CheckPreconditions.of(
                        context.name(),
                        List.of(PrepareLogDirectory.of(context.reached().stream()
                                .filter(layout -> !layout.member().equals(survivor))
                                .map(layout -> layout.withoutData().node())
                                .toList()))),
                Stage.of(new RecordRecovery(
                        recovery.recordInPlace(context, survivor.name()), Optional.empty(), context)),
                outage.stopping(recovery.apiServers().stop(() -> false)),
                Stage.parallel(nodes, node -> outage.stopping(StopMember.forOutage(node, deleted), node, deleted)),
                Stage.of(new RecordCluster(context, List.of(member), List.of())),
                outage.touchingData(Stage.of(new ForceMember(
                        member.node(),
                        context.timestamp(),
                        context.tools().polling(),
                        new HostRestoreTools(context.tools().binaries())))),
                Stage.of(context.remember(List.of(survivor.name()))),
                Stage.of(RejoinMembers.announce(context, survivor)));
    }

    /** The member starts on its own files, so nothing can be changed in them before clients connect. */
    private List<String> aboutClients(Node member) throws InterruptedException {
        Optional<ApplicationData> keys = recovery.clients().inPlace(member);
        return new ClientWarnings(keys, keys.map(ApplicationData::cluster), PresentState.UNKNOWN, false)
                .forSameCluster(recovery.apiServers());
    }

    @Override
    public void done(Invocation invocation, KnownCluster known, PlanReport report) {
        RevisionRecord.write(known.clusterDirectory(), 0);
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        return PlanSummary.of(
                        "continue %s with the data of %s".formatted(known.name(), ProperName.of(survivor.name())),
                        Listed.NONE)
                .with(
                        Topic.CHANGES,
                        "%s becomes the only member; the others then rejoin, and their old data is moved aside"
                                .formatted(ProperName.of(survivor.name())))
                .with(Topic.LOSES, Loss.of(Loss.Kind.OTHER_MEMBERS).subject(survivor.name()))
                .with(Topic.KEEPS, kept(preview))
                .with(Topic.CLIENTS, recovery.apiServersMeanwhile());
    }

    private static String kept(PlanReport preview) {
        return preview.outcomes().stream()
                .filter(outcome -> outcome.step() instanceof CheckInPlace)
                .map(outcome -> outcome.before() instanceof StepState.Done done ? done.found() : "")
                .collect(Collectors.joining());
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Loss(
                "%s becomes the only member: %s; %s. The other members then rejoin, and their old data is moved aside"
                        .formatted(
                                survivor.name(),
                                kept(preview),
                                Loss.of(Loss.Kind.OTHER_MEMBERS).text(survivor.name())),
                cluster.name());
    }

    @Override
    public OperationKind kind() {
        return OperationKind.FORCE_IN_PLACE;
    }
}
