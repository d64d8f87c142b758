package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.backup.salvage.BaseSnapshots;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.change.recovery.clients.PresentState;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.ProperName;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes a new cluster with the data of the surviving member that has most, after the quorum was lost for good. */
public final class ForceNewCluster implements RecoveryOperation {

    static final String NAME = "recover force-new-cluster";

    /** A database of this size fits into the room that every host was checked for. */
    private static final long COVERED_SIZE = 32 << 20;

    private final String cluster;
    private final Recovery recovery;
    private final Optional<String> from;
    private final Optional<PageSalvage> salvage;
    private long largest;
    private KnownMembership membership = KnownMembership.of(1);
    private Optional<Survivors> survivors = Optional.empty();

    /** What the last survey has read, if anything. Reading the logs again would take long on a slow link. */
    private Optional<Survivors> surveyed = Optional.empty();

    private Optional<Survivor> chosen = Optional.empty();
    private Optional<SurvivingData> data = Optional.empty();

    /**
     * @param cluster its name
     * @param from the member whose data is used, whatever the others have
     * @param salvage rebuilds a damaged database
     */
    public ForceNewCluster(String cluster, Recovery recovery, Optional<String> from, Optional<PageSalvage> salvage) {
        this.salvage = salvage;
        this.cluster = cluster;
        this.recovery = recovery;
        this.from = from;
    }

    /** The words that say which data is used. */
    static String subject(Optional<String> from) {
        return NAME + from.map(member -> " --from " + member).orElse("");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Recovery recovery() {
        return recovery;
    }

    @Override
    public void survey(OperationContext context) throws InterruptedException {
        surveyed = Optional.empty();
        List<Node> nodes = OperationContext.nodes(context.reached());
        membership = KnownMembership.of(context.cluster(), nodes);
        largest = new ParallelWork(nodes.size())
                .all(nodes, node -> database(node).map(FileFacts::size).orElse(0L)).stream()
                        .reduce(0L, Math::max);
        recovery.survey(context, subject(from), Optional.empty(), from, () -> first(context, nodes));
        for (Node node : recovery.continues() ? nodes : List.<Node>of()) {
            if (SurvivingData.isElsewhere(context.clusterDirectory(), recovery.record(), node)) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the interrupted recovery has saved the surviving data on another machine",
                        "continue it on that machine; or run 'recover abort %1$s', which loses no data, and then 'recover %1$s'"
                                .formatted(cluster));
            }
        }
    }

    /** Unless the operator has chosen a member, no plan can be made without the files of one that serves. */
    private Optional<FileFacts> database(Node node) throws InterruptedException {
        Pending.Work<Optional<FileFacts>> stat = () -> node.files().stat(node.database());
        return from.isPresent() ? OnDemandHost.unlessSpared(stat) : MemberData.ifOnVolume(stat);
    }

    /** The survivor, if its data can be read. The size of its file is not that of its data, because etcd allocates 16 MiB in advance. */
    private Optional<FirstMember> first(OperationContext context, List<Node> nodes) throws InterruptedException {
        if (!FirstMember.isWorthwhile(context.spec(), largest)) {
            return Optional.empty();
        }
        surveyed = Optional.of(choice(context, nodes).read());
        return surveyed.get().found().stream()
                .findFirst()
                .flatMap(best -> best.data()
                        .database()
                        .map(found -> new FirstMember(
                                best.node().name(),
                                found.size(),
                                found.cluster().authentication(),
                                found.cluster().users())));
    }

    private SurvivorChoice choice(OperationContext context, List<Node> nodes) {
        return new SurvivorChoice(
                context.cluster(),
                nodes,
                membership,
                from,
                BaseSnapshots.of(context.clusterDirectory(), context.reached()),
                salvage);
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        RecoveryRecord record = recovery.record();
        RestoreStages stages = new RestoreStages(context, recovery);
        Path file = SurvivingData.file(context.clusterDirectory(), record);
        SurvivorChoice choice = choice(context, stages.nodes());
        SurvivingData surviving = new SurvivingData(file, stages.first());
        data = Optional.of(surviving);
        List<Survivor> earlier =
                surveyed.or(() -> survivors).map(Survivors::found).orElse(List.of());
        SalvageData step = new SalvageData(choice, surviving, stages.tools(), earlier, this::found);
        Stage check = Stage.of(new CheckSurvivors(choice, surviving, surveyed, best -> chosen = Optional.of(best)));
        return Stage.sequence(
                context.inspectedTogether(List.of(
                        recovery.excluded(context).check(), check.onlyIf(!record.verified()), checkRoom(context))),
                List.of(recovery.clients()
                        .check(context.name(), () -> aboutClients(context, file))
                        .onlyIf(!recovery.hasReplacedAll())),
                stages.all(Stage.sequence(stages.stopForReading(), List.of(Stage.of(step))), surviving));
    }

    /**
     * Only if the operator has chosen the survivor can other members have newer data.
     *
     * @param file the surviving data, if an interrupted recovery has saved it
     */
    private List<String> aboutClients(OperationContext context, Path file) throws InterruptedException {
        Optional<ApplicationData> keys =
                recovery.clients().contents(file, context.clusterDirectory(), recovery.record());
        if (keys.isEmpty() && chosen.isPresent()) {
            keys = chosen.get().applicationData();
        }
        Optional<StoredCluster> users = keys.map(ApplicationData::cluster)
                .or(() -> chosen.flatMap(best -> best.data().database()).map(MemberDatabase::cluster));
        List<Node> others = OperationContext.nodes(context.reached()).stream()
                .filter(node -> from.isPresent() && !from.get().equals(node.name()) && !recovery.continues())
                .toList();
        PresentState present = others.isEmpty()
                ? PresentState.UNKNOWN
                : recovery.clients().present(context, others, keys, recovery.record());
        return new ClientWarnings(keys, users, present, recovery.record().pauses())
                .forNewCluster(recovery.apiServers());
    }

    /** The size of the data is known only after the hosts were checked. An interrupted recovery has used the room already. */
    private Stage checkRoom(OperationContext context) {
        return Stage.parallel(context.reached(), member -> recovery.check(member, Set.of(), largest))
                .onlyIf(largest > COVERED_SIZE && !recovery.continues());
    }

    /** @throws OperatorException if the data that the operator has agreed to use can no longer be used */
    private void found(Survivors left) {
        if (survivors.filter(left::haveLessThan).isPresent()) {
            throw OperatorException.of(
                    ExitCode.ERROR, "the selected data has been damaged or removed since the plan was shown");
        }
        survivors = Optional.of(left);
    }

    /** The same command would be refused again if a majority has got its data back. */
    private boolean isNotLost() {
        return from.isEmpty() && survivors.filter(Survivors::haveQuorum).isPresent();
    }

    @Override
    public FailureException explained(KnownCluster known, FailureException failure) {
        Hint once = failure.failure().next().only(step -> step.kind() != Hint.Kind.REPEAT);
        return isNotLost() && !once.isEmpty()
                ? failure.describedAs(failure.failure().withHint(once))
                : RecoveryOperation.super.explained(known, failure);
    }

    @Override
    public Optional<String> wayBack(KnownCluster known, NodeSpec member) {
        return isNotLost()
                ? Optional.of(FailureAdvice.forIntactMajority(known))
                : RecoveryOperation.super.wayBack(known, member);
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        if (survivors.filter(left -> !left.found().isEmpty()).isEmpty()) {
            return RecoveryOperation.super.summary(known, preview);
        }
        Survivors left = survivors.orElseThrow();
        Survivor best = left.found().getFirst();
        return recovery.summary(
                PlanSummary.of("rebuild %s from %s".formatted(cluster, ProperName.of(best.member())), Listed.SETUP)
                        .with(
                                Topic.LOSES,
                                keepsWholeLog(preview)
                                        ? List.of("no write that is in the write-ahead log")
                                        : lostWrites(left))
                        .with(Topic.LOSES, left.unused())
                        .with(Topic.KEEPS, best.kept())
                        .with(
                                Topic.WARNING,
                                best.data().startable() ? best.doubt().stream().toList() : List.of()),
                known.spec());
    }

    private List<String> lostWrites(Survivors left) {
        Survivor best = left.found().getFirst();
        List<Loss> lost = new ArrayList<>();
        if (!best.data().startable()) {
            lost.add(recovery.loss(Loss.Kind.DAMAGED_FILES));
        }
        if (!wasAlone(left)) {
            Loss.Kind others = from.isPresent() ? Loss.Kind.MAJORITY_WRITES : Loss.Kind.OTHER_MEMBERS;
            lost.add(lost.isEmpty() ? recovery.loss(others) : Loss.of(Loss.Kind.OTHER_MEMBERS));
        }
        if (lost.isEmpty()) {
            lost.add(recovery.loss(Loss.Kind.LATER_WRITES));
        }
        return lost.stream().map(loss -> loss.subject(best.member())).toList();
    }

    private boolean wasAlone(Survivors left) {
        return left.voters() == 1 && membership.joined() == 1;
    }

    /** Whether all of the only member's log is used, and neither its database nor a record shows a later write. */
    private boolean keepsWholeLog(PlanReport report) {
        return survivors
                        .filter(this::wasAlone)
                        .filter(left -> left.unused().isEmpty())
                        .flatMap(left -> left.ranking().best())
                        .filter(best -> best.hasWholeLog()
                                && recovery.knowsNothingAfter(best.data().highestRevision()))
                        .isPresent()
                && report.outcomes().stream()
                        .flatMap(outcome -> outcome.changes().stream())
                        .noneMatch(Change.LosingChange.class::isInstance);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Loss(
                "%s; the old data is moved aside on each host"
                        .formatted(survivors
                                .filter(left -> !left.found().isEmpty())
                                .map(this::loss)
                                .or(() -> recovery.continues() ? Optional.empty() : from.map(this::unreadLoss))
                                .orElse("the interrupted recovery of " + cluster + " continues")),
                cluster);
    }

    private String unreadLoss(String member) {
        return "%s becomes a new cluster with the data of %s, which has not been read yet; %s"
                .formatted(
                        cluster,
                        member,
                        recovery.loss(Loss.Kind.MAJORITY_WRITES).text(member));
    }

    /** What is kept, and what may be lost: nobody can know what only the lost members had. */
    private String loss(Survivors left) {
        Survivor best = left.found().getFirst();
        List<String> losses = new ArrayList<>();
        // A chosen member may still serve, and its position would change the plan's hash with every write.
        losses.add("%s becomes a new cluster with the data of %s%s"
                .formatted(cluster, best.member(), from.isPresent() ? "" : ": " + best.described()));
        if (from.isPresent()) {
            losses.add(recovery.loss(Loss.Kind.MAJORITY_WRITES).text(best.member()));
        } else if (best.data().startable()) {
            losses.add(recovery.loss(Loss.Kind.OTHER_MEMBERS).text(best.member()));
        } else {
            losses.add(recovery.loss(Loss.Kind.DAMAGED_FILES).text(best.member()));
            losses.add(Loss.of(Loss.Kind.OTHER_MEMBERS).text(best.member()));
        }
        losses.addAll(left.losses());
        losses.addAll(recovery.warnings());
        losses.addAll(recovery.apiServersMeanwhile());
        return String.join("; ", losses);
    }

    @Override
    public void done(Invocation invocation, KnownCluster known, PlanReport report) {
        VerifiedSnapshot saved = data.orElseThrow().saved();
        boolean complete = keepsWholeLog(report) && recovery.knowsNothingAfter(saved.revision());
        recovery.end(invocation, known, saved, !complete);
        survivors.flatMap(Survivors::salvaged).ifPresent(loss -> invocation.note("warning: " + loss.headline()));
    }
}
