package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.change.clients.PatroniNotice;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.change.recovery.clients.PresentState;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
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

/** Makes a new cluster with the data of a snapshot. Closing it closes its source. */
public final class RestoreCluster implements RecoveryOperation, AutoCloseable {
    static final String NAME = "recover restore";

    private final KnownCluster cluster;
    private final Recovery recovery;
    private final String inputs;
    private RestoreSource source;

    public RestoreCluster(RestoreSource source, Recovery recovery) {
        this.cluster = source.cluster();
        this.recovery = recovery;
        this.inputs = source.snapshot().sha256();
        this.source = source;
        recovery.otherApiServers().askOnly(List.of());
    }

    RestoreCluster(KnownCluster cluster, VerifiedSnapshot snapshot, Recovery recovery) {
        this(new RestoreSource(cluster, snapshot, Optional.empty()), recovery);
    }

    @Override
    public Recovery recovery() {
        return recovery;
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Any copy of the snapshot continues the recovery. */
    String subject() {
        return recovery.isOnRecord(cluster, subjectByPath())
                ? subjectByPath()
                : name() + " " + source.snapshot().sha256();
    }

    /** As earlier releases have recorded it. */
    private String subjectByPath() {
        return "%s %s %d"
                .formatted(
                        name(),
                        source.snapshot().file().toAbsolutePath().normalize().toUri(),
                        source.snapshot().revision());
    }

    /** The size of the data to restore. An interrupted recovery has used the room for it already; if it begins again, the plan checks the room. */
    @Override
    public long size() {
        return recovery.isOnRecord(cluster, subject()) ? 0 : source.snapshot().size();
    }

    @Override
    public boolean revertsDataDirectory(NodeSpec member) {
        return true;
    }

    @Override
    public void survey(OperationContext context) throws InterruptedException {
        requireReadableBy(context.spec().etcd().version());
        Path location = source.remote().isPresent()
                ? source.snapshot().file()
                : source.snapshot().file().toAbsolutePath();
        recovery.survey(context, subject(), Optional.of(location), Optional.empty(), () -> first(context));
        if (source.isEmpty() && !recovery.continues()) {
            ParallelWork.onHosts(OperationContext.nodes(context.reached()), RestoreCluster::requireUnused);
        }
        if (source.remote().isPresent() && recovery.record().first().isEmpty()) {
            // No member can start alone, so all must get the snapshot from this machine.
            source = source.remote().get().fetch().run();
            survey(context);
        }
    }

    private static Node requireUnused(Node node) throws InterruptedException {
        if (node.readData().filter(data -> !data.hasNeverServed()).isPresent()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "%s has the data of a cluster that has had a leader".formatted(node.name()),
                    Hint.fix("omit --empty to keep that data")
                            .plus(", or ", Hint.diagnose("run 'recover' to see the alternatives")));
        }
        return node;
    }

    /** Nearby, copies of a local snapshot for all members are faster than their joins. */
    private Optional<FirstMember> first(OperationContext context) {
        return source.remote()
                .map(RestoreSource.Remote::member)
                .or(() -> context.reached().stream()
                        .filter(layout -> layout.host().isDistant())
                        .map(NodeLayout::name)
                        .findFirst())
                .map(member -> new FirstMember(
                        member, source.snapshot().size(), source.snapshot().authentication(), List.of()));
    }

    private RecoveryData data() {
        RestoreInput input = source.remote().isPresent()
                ? source.remote().get().snapshot()
                : new RestoreInput.Local(source.snapshot().file());
        return new RecoveryData.Given(String.valueOf(source.snapshot().file().getFileName()), input);
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        RestoreStages stages = new RestoreStages(context, recovery);
        boolean beginsAgain = recovery.isOnRecord(cluster, subject()) && !recovery.continues();
        Stage checkRoom = Stage.parallel(
                context.reached(),
                member -> recovery.check(member, Set.of(), source.snapshot().size()));
        return Stage.sequence(
                List.of(
                        checkRoom.onlyIf(beginsAgain),
                        recovery.excluded(context).check(),
                        recovery.clients()
                                .check(context.name(), () -> aboutClients(context))
                                .onlyIf(!recovery.hasReplacedAll())),
                stages.all(List.of(), data()));
    }

    /** The members of an interrupted recovery may have their new data already, which says nothing about the old. */
    private List<String> aboutClients(OperationContext context) throws InterruptedException {
        Optional<ApplicationData> data =
                recovery.clients().contents(source.snapshot().file(), context.clusterDirectory(), recovery.record());
        Optional<StoredCluster> users = data.map(ApplicationData::cluster)
                .or(() -> source.remote().map(remote -> remote.snapshot().cluster()));
        PresentState present = recovery.continues()
                ? PresentState.UNKNOWN
                : recovery.clients()
                        .present(context, OperationContext.nodes(context.reached()), data, recovery.record());
        present.kubernetes().ifPresent(now -> recovery.otherApiServers().askOnly(now.apiServers()));
        List<String> lines = new ArrayList<>(
                new ClientWarnings(data, users, present, recovery.record().pauses())
                        .forNewCluster(recovery.apiServers()));
        PatroniNotice.lockout(context, List.of(context.spec().etcd().version()))
                .flatMap(lockout -> data.map(known -> known.aboutPatroniVersions(lockout, present)))
                .ifPresent(lines::addAll);
        return lines;
    }

    /** @throws OperatorException if the snapshot is from a newer minor version: etcd {@code version} would not start with it */
    void requireReadableBy(EtcdVersion version) {
        source.snapshot()
                .version()
                .filter(from -> !version.atLeast(new EtcdVersion(from.major(), from.minor(), 0)))
                .ifPresent(from -> {
                    throw OperatorException.of(
                            ExitCode.INVALID_INPUT,
                            "the snapshot is from etcd %s, but %s runs etcd %s, which cannot read it"
                                    .formatted(from.minorVersion(), cluster.name(), version),
                            "set the version in the cluster file to a release of " + from.minorVersion());
                });
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        if (recovery.hasReplacedAll()) {
            return RecoveryOperation.super.summary(known, preview);
        }
        return recovery.summary(
                PlanSummary.of(
                                (source.isEmpty() ? "create %s again" : "restore %s").formatted(known.name()),
                                Listed.SETUP)
                        .with(Topic.CHANGES, "all data is replaced by " + origin())
                        .with(Topic.LOSES, loss().subject(known.name()))
                        .with(Topic.WARNING, doubts()),
                known.spec());
    }

    @Override
    public Risk risk(PlanReport preview) {
        String name = cluster.name();
        if (recovery.hasReplacedAll()) {
            return new Risk.Loss(
                    "the interrupted recovery of " + name + " continues; no data is replaced a second time", name);
        }
        List<String> losses = new ArrayList<>();
        losses.add("all data of %s is replaced by %s; %s; the old data is moved aside on each host"
                .formatted(name, origin(), loss().text(name)));
        losses.addAll(doubts());
        losses.addAll(recovery.warnings());
        losses.addAll(recovery.apiServersMeanwhile());
        return new Risk.Loss(String.join("; ", losses), name);
    }

    private Loss loss() {
        return source.isEmpty() ? Loss.NONE : recovery.loss(Loss.Kind.AFTER_SNAPSHOT);
    }

    private String origin() {
        return source.origin()
                .orElse("the data in %s (revision %d, saved %s)"
                        .formatted(
                                source.snapshot().file().getFileName(),
                                source.snapshot().revision(),
                                PointInTime.text(source.snapshot().saved())));
    }

    private List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        if (source.remote().isEmpty() && new SnapshotFile(source.snapshot().file()).isDatabaseCopy()) {
            doubts.add("the file is a copy of a database, not a snapshot: its pages are undamaged, but its values"
                    + " have no checksum, and writes that were only in the write-ahead log are missing");
        }
        source.remote()
                .ifPresent(reader -> doubts.add(
                        "%s reads and verifies the snapshot (its revisions are not checked for gaps), and the other members copy the data from it"
                                .formatted(reader.member())));
        source.snapshot().contradiction().ifPresent(what -> doubts.add("the snapshot " + what));
        source.salvageLoss().ifPresent(loss -> doubts.add(loss.headline()));
        return doubts;
    }

    @Override
    public void done(Invocation invocation, KnownCluster known, PlanReport report) {
        recovery.end(invocation, known, source.snapshot(), !source.isEmpty());
    }

    @Override
    public String inputs() {
        return inputs;
    }

    @Override
    public void close() {
        source.close();
    }
}
