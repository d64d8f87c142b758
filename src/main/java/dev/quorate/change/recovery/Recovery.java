package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.HostNeeds.Room;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.ProperName;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What all recoveries have in common: which members take part, how they are told apart, and how long they take. */
public final class Recovery {

    private static final long MEGABYTE = 1_000_000;

    /** For the restored write-ahead log: etcd allocates its files in advance. */
    private static final int MEGABYTES_OF_LOG = 256;

    private final PlanOptions options;
    private final long bump;
    private final String token;
    private final Set<String> without;
    private final Clock clock;
    private Optional<Instant> begun = Optional.empty();
    private Optional<Instant> served = Optional.empty();

    private Optional<RecoveryRecord> record = Optional.empty();
    private Optional<RevisionBump> revision = Optional.empty();
    private Optional<Path> snapshot = Optional.empty();
    private Loss.V2 v2 = Loss.V2.UNAFFECTED;
    private Optional<String> splitWarning = Optional.empty();
    private Optional<String> firstRefused = Optional.empty();
    private final ApiServers apiServers = new ApiServers();
    private final OtherApiServers otherApiServers = new OtherApiServers(apiServers);
    private Optional<Host> here = Optional.empty();
    private final RecoveryClients clients = new RecoveryClients();
    private boolean pauses = true;

    /** Of the interrupted recovery that this one continues. */
    private Optional<RecoveryPhase> continued = Optional.empty();

    /**
     * @param bump amount to add to the newest revision
     * @param token for the new cluster
     * @param without names of members whose hosts are gone
     */
    public Recovery(PlanOptions options, long bump, String token, Set<String> without, Clock clock) {
        this.options = options;
        this.bump = bump;
        this.token = token;
        this.without = Set.copyOf(without);
        this.clock = clock;
    }

    /** Does not pause Patroni. An interrupted recovery continues as it began, because all members must get the same data. */
    public void leaveKeysUnchanged() {
        pauses = false;
    }

    RecoveryClients clients() {
        return clients;
    }

    PlanOptions options() {
        return options;
    }

    long bump() {
        return bump;
    }

    /**
     * The members of the new cluster.
     *
     * @throws OperatorException if all are left out
     */
    public List<NodeSpec> members(ClusterSpec spec) {
        List<NodeSpec> members = spec.members().stream()
                .filter(member -> !without.contains(member.name()))
                .toList();
        if (members.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "--without excludes every member of " + spec.name(),
                    "exclude only members whose hosts are lost; to use other hosts, edit the cluster file");
        }
        return members;
    }

    /**
     * Finds an interrupted recovery of the same {@code subject}, and the highest revision.
     *
     * @param first proposes {@link RecoveryRecord#first} for a recovery that begins now
     */
    void survey(
            OperationContext context,
            String subject,
            Optional<Path> snapshot,
            Optional<String> from,
            Pending.Work<Optional<FirstMember>> first)
            throws InterruptedException {
        this.snapshot = snapshot;
        RecoveryRecord fresh = fresh(
                        context.spec(),
                        subject,
                        context.timestamp(),
                        new RecoveryRequest(snapshot, from, Optional.empty(), bump, without),
                        RevisionBump.highestIn(context))
                .of(OperationContext.nodes(context.reached()));
        RecoveryRecord found = RecoveryRecord.of(context.clusterDirectory(), fresh);
        boolean shownAsContinued = continues();
        continued = found.equals(fresh)
                ? Optional.empty()
                : Optional.of(RecoveryProgress.onHosts(
                                found,
                                JoinedMembers.of(context.clusterDirectory()),
                                OperationContext.nodes(context.reached())))
                        .filter(phase -> !phase.isObsolete());
        if (shownAsContinued && !continues()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the interrupted recovery can no longer be continued: its record or its data has changed since the plan was shown",
                    Hint.diagnose("to see what to do next, run 'recover %s'".formatted(context.name())));
        }

        RecoveryRecord used = continues() ? found : fresh.withFirst(firstMember(context, first));
        record = Optional.of(used);
        surveyExcluded(context);
        revision = Optional.of(
                new RevisionBump(bump, used.highest(), context.spec().etcd().version()));
        surveyApiServers(context);
        v2 = V2Loss.of(context.all(), context.reached());
    }

    /** The plan that runs keeps the first member of the plan that was shown. */
    private Optional<String> firstMember(OperationContext context, Pending.Work<Optional<FirstMember>> proposal)
            throws InterruptedException {
        if (record.isPresent()) {
            return record.get().first();
        }
        Optional<FirstMember> proposed =
                proposal.run().filter(first -> FirstMember.isWorthwhile(context.spec(), first.size()));
        firstRefused = proposed.isPresent() ? proposed.get().obstacle(context) : Optional.empty();
        return proposed.filter(_ -> firstRefused.isEmpty()).map(FirstMember::name);
    }

    /** Finds out whether the hosts that take no part are enough for a quorum of their own. */
    void surveyExcluded(OperationContext context) throws InterruptedException {
        splitWarning = excluded(context).splitWarning();
    }

    ExcludedHosts excluded(OperationContext context) {
        return new ExcludedHosts(context, without);
    }

    /** The record of the interrupted recovery that the last {@link #survey} has found, or a new one. */
    RecoveryRecord record() {
        return record.orElseThrow();
    }

    /** The snapshot of the last {@link #survey}. */
    Optional<Path> snapshot() {
        return snapshot;
    }

    /** What else the recovery of the last {@link #survey} costs. */
    List<String> warnings() {
        Optional<String> v2Patroni = v2 == Loss.V2.UNAFFECTED ? Optional.empty() : Optional.of(V2Loss.PATRONI);
        return Stream.of(revision.flatMap(RevisionBump::warning), splitWarning, firstRefused, aboutKeys(), v2Patroni)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> aboutKeys() {
        String what = record().pauses() ? "Patroni is paused in the restored data" : "the keys are restored unchanged";
        if (record().pauses() != pauses) {
            return Optional.of(what + ", because the interrupted recovery began that way");
        }
        return pauses ? Optional.empty() : Optional.of(what);
    }

    /** What the recovery of the last {@link #survey} loses, in the words of the advice. */
    Loss loss(Loss.Kind kind) {
        return Loss.of(kind).with(v2);
    }

    /** Adds to {@code own} what every recovery into a new cluster says about itself. */
    PlanSummary summary(PlanSummary own, ClusterSpec spec) {
        return own.with(Topic.CHANGES, peerUrls(spec))
                .with(
                        Topic.CHANGES,
                        without.isEmpty()
                                ? List.of()
                                : List.of("the new cluster excludes "
                                        + StepDescription.inSentence(
                                                without.stream().sorted().toList())))
                .with(Topic.CLIENTS, apiServersMeanwhile())
                .with(Topic.WARNING, warnings());
    }

    /** A member that sets no peer URL has etcd's default, but the new member list is made from the cluster file. */
    private List<String> peerUrls(ClusterSpec spec) {
        return members(spec).stream()
                .filter(member -> member.overrides().unset().contains(Setting.INITIAL_ADVERTISE_PEER_URLS))
                .map(member -> "%s sets no peer URL, and gets %s in the member list"
                        .formatted(ProperName.of(member.name()), new MemberUrls(spec).advertisePeers(member)))
                .toList();
    }

    /** Whether no host or record knows of a revision after {@code kept}, and no key of the v2 API is lost. */
    boolean knowsNothingAfter(long kept) {
        return record().highest() <= kept && v2 == Loss.V2.UNAFFECTED;
    }

    /** The API servers that it stops and starts. */
    ApiServers apiServers() {
        return apiServers;
    }

    OtherApiServers otherApiServers() {
        return otherApiServers;
    }

    void surveyApiServers(OperationContext context) throws InterruptedException {
        apiServers.survey(context);
        here = Optional.of(context.tools().here());
    }

    List<String> apiServersMeanwhile() {
        return apiServers.names().isEmpty()
                ? List.of()
                : List.of("the Kubernetes API server on %s is stopped during the recovery"
                        .formatted(String.join(", ", apiServers.names())));
    }

    /** Whether Kubernetes works again, as far as that can be checked. */
    List<String> aboutKubernetes(Optional<ApplicationData> data) {
        List<String> lines = new ArrayList<>();
        if (!apiServers.names().isEmpty()) {
            lines.add("if the cluster has other nodes, restart their kubelets; the API server is ready on %s"
                    .formatted(String.join(", ", apiServers.names())));
        }
        data.ifPresent(known -> lines.addAll(otherApiServers.report(known, here.orElseThrow())));
        return lines;
    }

    /** The record of a recovery on the original data of {@code survivor}. It only tells {@code recover} which line continues it. */
    RecoveryRecord recordInPlace(OperationContext context, String survivor) {
        var request = new RecoveryRequest(Optional.empty(), Optional.empty(), Optional.of(survivor), bump, without);
        return RecoveryRecord.of(
                context.clusterDirectory(), fresh(context.spec(), request.line(), context.timestamp(), request, 0));
    }

    /** Whether an interrupted recovery of the same {@code subject} is on record. Only the hosts tell whether it can be continued. */
    boolean isOnRecord(KnownCluster cluster, String subject) {
        return RecoveryRecord.read(cluster.clusterDirectory())
                .filter(found -> found.isValidAt(clock.instant()))
                .filter(found -> found.subject().equals(subject + " " + commonTo(cluster.spec())))
                .isPresent();
    }

    /** Whether {@link #record} is that of an interrupted recovery. */
    boolean continues() {
        return continued.isPresent();
    }

    /** Whether no interrupted recovery has begun to replace data. One that this recovery does not continue may have. */
    boolean hasOldData(OperationContext context) {
        return continued
                .map(RecoveryPhase.PREPARING::equals)
                .orElseGet(() -> !context.clusterDirectory().has(StateFile.RECOVERY));
    }

    /** Whether the interrupted recovery has given all members their new data, so that none is replaced now. */
    boolean hasReplacedAll() {
        return continued.equals(Optional.of(RecoveryPhase.STARTING)) || servedBefore();
    }

    private boolean servedBefore() {
        return continued
                .filter(phase -> phase == RecoveryPhase.VERIFIED || phase == RecoveryPhase.JOINING)
                .isPresent();
    }

    private RecoveryRecord fresh(ClusterSpec spec, String subject, String mark, RecoveryRequest request, long highest) {
        return new RecoveryRecord(
                clock.instant(),
                subject + " " + commonTo(spec),
                mark,
                token,
                false,
                request,
                highest,
                Map.of(),
                Optional.empty(),
                pauses && request.inPlace().isEmpty());
    }

    /**
     * What the restored data of all members must have in common: their URLs and the amount added to the revision. If it has
     * changed since an interruption, data that is already restored does not fit.
     */
    String commonTo(ClusterSpec spec) {
        return new MemberUrls(spec.withMembers(members(spec))).initialCluster() + " +" + bump;
    }

    /** Checks that a host can run its member, and has room for {@code size} bytes of data twice. */
    Step check(NodeLayout member, Set<String> unreachable, long size) {
        int needed = (int) (2 * size / MEGABYTE) + MEGABYTES_OF_LOG;
        Room room = new Room(member.node().dataDirectory(), needed, false);
        return member.runtime()
                .isolation()
                .checkHost(
                        member.withoutData().node(),
                        member.needs()
                                .whateverData()
                                .withoutPortsOf(unreachable)
                                .withoutPortsOf(without)
                                .withRoom(room),
                        Optional.empty());
    }

    /** A recovery of several operations begins with the first. */
    void begin() {
        begun = Optional.of(begun.orElseGet(clock::instant));
        clients.confirmed();
    }

    /**
     * Records that the hosts match the cluster file, and tells the operator what is left to do.
     *
     * @param mayLose whether there may have been writes after those in {@code data}
     */
    void end(Invocation invocation, KnownCluster cluster, VerifiedSnapshot data, boolean mayLose) {
        cluster.recordApplied();
        RevisionRecord.write(cluster.clusterDirectory(), revision.orElseThrow().raised(data.revision()));
        invocation.note(
                servedBefore()
                        ? outcomeBefore(cluster, data)
                        : outcome(invocation, cluster, data) + (mayLose ? "; any later writes are lost" : ""));
        peerUrls(cluster.spec()).forEach(invocation.interactive() ? invocation::detail : invocation::note);
        invocation.note(revision.orElseThrow().outcome(data.revision()));
        if (v2 != Loss.V2.UNAFFECTED) {
            invocation.note(Loss.NONE.with(v2).text(""));
            invocation.note(V2Loss.PATRONI);
        }
        UsableHints hints = UsableHints.of(cluster.spec());
        Optional<ApplicationData> contents = clients.contents(data.file(), cluster.clusterDirectory(), record());
        List<String> left = new ArrayList<>(aboutKubernetes(contents));
        new ClientAdvice(data, contents, apiServers.names()).lines().forEach(line -> left.add(hints.in(line)));
        left.addAll(aboutExcluded(cluster));
        contents.ifPresent(known -> left.addAll(clients.aboutPatroni(known, cluster, record())));
        tellWhatIsLeft(invocation, left);
        RecoveryRecord.delete(cluster.clusterDirectory());
    }

    static void tellWhatIsLeft(Invocation invocation, List<String> lines) {
        if (invocation.brief()) {
            invocation.tell(Report.empty().next(String.join("\n", lines)));
        } else {
            lines.forEach(invocation::note);
        }
    }

    List<String> aboutExcluded(KnownCluster cluster) {
        String how = MemberOwner.of(cluster.spec()).allows(OwnerTask.MOVE)
                ? "to add it again, run 'member replace %1$s %2$s' (with --host to use another host)"
                : "to see how to add it again, run 'recover %2$s'";
        return Stream.concat(
                        without.stream()
                                .sorted()
                                .map(name -> ("%1$s is not part of the new cluster; " + how)
                                        .formatted(name, cluster.name())),
                        splitWarning.map("warning: "::concat).stream())
                .toList();
    }

    private String outcome(Invocation invocation, KnownCluster cluster, VerifiedSnapshot data) {
        if (!invocation.brief()) {
            return "%s, with the old cluster's data up to revision %d".formatted(servesAgain(cluster), data.revision());
        }
        String state = invocation.inner() ? "has" : "is available again after %d s, with".formatted(seconds());
        return "%s %s the data up to revision %d".formatted(cluster.name(), state, data.revision());
    }

    private long seconds() {
        return Duration.between(begun.orElseThrow(), served.orElseGet(clock::instant))
                .toSeconds();
    }

    /** Notes that the {@link RecoveryRecord#first} member serves, and returns what the operator is told at once. */
    Optional<String> firstServes() {
        if (record().first().isEmpty()) {
            return Optional.empty();
        }
        served = Optional.of(clock.instant());
        String others = record().directories().size() > 1
                ? "; the cluster cannot tolerate a failure until the other members have joined"
                : "";
        return record().first().map(member -> member + " accepts writes now" + others);
    }

    /** Speaks only of etcd. The time is counted from the confirmation, and is not the length of the outage. */
    String servesAgain(KnownCluster cluster) {
        return "%s: etcd is available again %d s after the recovery began".formatted(cluster.name(), seconds());
    }

    /** Nothing was restored now, which the operator may have expected. */
    private static String outcomeBefore(KnownCluster cluster, VerifiedSnapshot data) {
        return ("an earlier run already recovered %s, with the old cluster's data up to revision %d; to"
                        + " recover it a second time, run the command again")
                .formatted(cluster.name(), data.revision());
    }
}
