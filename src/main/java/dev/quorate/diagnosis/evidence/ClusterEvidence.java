package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Everything known about a cluster that may be broken, grouped by its source. */
public record ClusterEvidence(
        EvidenceSubject subject,
        ClientEvidence client,
        List<MemberEvidence> members,
        SiteEvidence site,
        PastData past,
        LocalRecords records,
        Depth depth,
        SettingComparison settings,
        Readings readings) {

    /** Of these, nothing shows that the member is down. */
    private static final Set<MemberCondition> UNANSWERED =
            Set.of(MemberCondition.SILENT, MemberCondition.HOST_SILENT, MemberCondition.RUNS);

    public ClusterEvidence {
        members = List.copyOf(members);
    }

    public ClusterEvidence(
            EvidenceSubject subject,
            ClientEvidence client,
            List<MemberEvidence> members,
            SiteEvidence site,
            PastData past,
            LocalRecords records,
            Depth depth) {
        this(subject, client, members, site, past, records, depth, SettingComparison.NONE, Readings.NONE);
    }

    /**
     * The evidence of {@code status} and the prompt.
     *
     * @param flags that other commands need to reach the same cluster, each with a space before it
     */
    public static ClusterEvidence ofEndpoints(
            ProbeResult result,
            String flags,
            ServingEvidence serving,
            Optional<RevisionRecord> highest,
            LocalRecords records) {
        ClientEvidence client = ClientEvidence.of(result, serving);
        List<MemberEvidence> members = client.state().stream()
                .flatMap(found -> found.members().stream())
                .map(MemberEvidence::withoutHost)
                .toList();
        return new ClusterEvidence(
                new EvidenceSubject("", flags, EvidenceSubject.Known.ENDPOINTS, Optional.empty()),
                client,
                members,
                SiteEvidence.withoutHosts(PeerNetwork.NONE),
                new PastData(List.of(), highest, Optional.empty()),
                records,
                Depth.ENDPOINTS);
    }

    public ClusterEvidence with(LocalRecords other) {
        return new ClusterEvidence(subject, client, members, site, past, other, depth, settings, readings);
    }

    public ClusterEvidence with(Depth reached, Readings read) {
        return new ClusterEvidence(subject, client, members, site, past, records, reached, settings, read);
    }

    public ClusterEvidence with(SettingComparison compared) {
        return new ClusterEvidence(subject, client, members, site, past, records, depth, compared, readings);
    }

    public ClusterEvidence with(SiteEvidence other) {
        return new ClusterEvidence(subject, client, members, other, past, records, depth, settings, readings);
    }

    public ClusterEvidence with(EvidenceSubject other) {
        return new ClusterEvidence(other, client, members, site, past, records, depth, settings, readings);
    }

    public ClusterEvidence with(LoadEvidence load) {
        return new ClusterEvidence(subject, client.with(load), members, site, past, records, depth, settings, readings);
    }

    ClusterEvidence withMembers(List<MemberEvidence> others) {
        return new ClusterEvidence(subject, client, others, site, past, records, depth, settings, readings);
    }

    public String cluster() {
        return subject.name();
    }

    /** Whether its hosts are known. */
    public boolean hosts() {
        return subject.known() != EvidenceSubject.Known.ENDPOINTS;
    }

    /** Whether the cluster has ever run, as far as this machine knows. */
    public boolean created() {
        return subject.known() != EvidenceSubject.Known.CLUSTER_FILE;
    }

    public Optional<ClusterState> state() {
        return client.state();
    }

    /** Whether everything within reach was checked, as {@code recover} does. */
    public boolean examined() {
        return depth.hosts();
    }

    /** Whether {@code recover} knows only the endpoints, and these are the members' own. */
    public boolean needsManualRepairs() {
        return examined()
                && !hosts()
                && state().filter(ClusterState::behindProxy).isEmpty();
    }

    /** How advised commands refer to this cluster. */
    public AdviceTarget target() {
        if (!examined()) {
            return new AdviceTarget(subject.scope(), subject.scope(), Optional.empty(), true, subject.options());
        }
        // A cluster whose file is only out of date keeps its context.
        String context = subject.unknown()
                .filter(found -> !found.flags().equals(AdviceTarget.UPDATE))
                .map(UnknownCluster::connection)
                .orElse(subject.scope().isEmpty() ? "" : " --context " + cluster());
        Optional<AdviceTarget> direct = subject.unknown()
                .filter(found -> hosts() && !found.connection().isEmpty())
                .map(found -> new AdviceTarget(found.reach(), context, Optional.empty(), true, subject.options()));
        return new AdviceTarget(
                subject.scope(),
                direct.isPresent() ? "" : context,
                subject.unknown().map(found -> " " + found.name() + found.reach()),
                subject.unknown().isEmpty() || !hosts(),
                subject.options(),
                direct);
    }

    /** The names of the members that are in {@code condition}. */
    public List<String> names(MemberCondition condition) {
        return MemberEvidence.names(members(each -> each == condition));
    }

    /** The names of the members that answer at their client port. */
    public List<String> answering() {
        return names(MemberEvidence::answers);
    }

    public List<String> names(Predicate<MemberEvidence> wanted) {
        return MemberEvidence.names(members.stream().filter(wanted).toList());
    }

    public boolean writesHang() {
        return state().filter(ClusterState::writesHang).isPresent();
    }

    /** Also those that wait for a quorum before they answer. etcd opens its peer port first. */
    public List<String> running() {
        return names(member -> member.answers()
                || (conditionOf(member) == MemberCondition.RUNS
                        && !member.misconfigured()
                        && member.findings().isPresent()
                        && member.lastError().isEmpty()));
    }

    /** Why etcd refuses this user. Empty if too few members run, because no login works without a quorum. */
    public Optional<Failure> loginRefusal() {
        boolean alone = members.stream()
                .anyMatch(member -> member.hasProcess()
                        && member.data().filter(data -> data.voters() == 1).isPresent());
        return tooFewRun() && !alone ? Optional.empty() : client.refusal().or(client.serving()::refusal);
    }

    /** Why Kubernetes does not let this user connect to the members. */
    public Optional<Failure> denial() {
        return client.silence().filter(failure -> failure.refusal() == Refusal.KUBERNETES_DENIES);
    }

    /** From the members that answer, else from their data; empty if it is not clear which data belongs to the cluster. */
    public Optional<Long> clusterId() {
        return state().map(ClusterState::clusterId).or(copies()::clusterId);
    }

    private DataCopies copies() {
        return new DataCopies(members, site.history());
    }

    /** Whether its data is that of a cluster which a recovery has replaced. */
    public boolean isRetired(MemberEvidence member) {
        return copies().isRetired(member);
    }

    public MemberCondition conditionOf(MemberEvidence member) {
        if (isRetired(member)) {
            return MemberCondition.FOREIGN;
        }
        if (writesHang() && member.data().filter(data -> !data.startable()).isPresent()) {
            return MemberCondition.DAMAGED;
        }
        // Without a quorum and without its original, a copy may be the best data that is left.
        if (member.hasCopiedData() && (quorum() || member.originalAmong(members).isPresent())) {
            return MemberCondition.DAMAGED;
        }
        MemberCondition found = member.condition(clusterId());
        if (found.canVote() && found != MemberCondition.SERVES && copies().isReplaced(member)) {
            return MemberCondition.NOT_LISTED;
        }
        if (found == MemberCondition.RUNS && denial().isPresent()) {
            return MemberCondition.NOT_INSPECTED;
        }
        if (found == MemberCondition.RUNS && site.runs().hangs(member)) {
            return MemberCondition.STOPPED;
        }
        boolean hidden = state().filter(
                        seen -> member.state().filter(seen::hides).isPresent())
                .isPresent();
        return hidden && UNANSWERED.contains(found) ? MemberCondition.UNSEEN : found;
    }

    public List<MemberEvidence> members(Predicate<MemberCondition> condition) {
        return members.stream()
                .filter(member -> condition.test(conditionOf(member)))
                .toList();
    }

    /** What its runtime and its process show. */
    public List<HostFact> runProblems(MemberEvidence member) {
        return Stream.concat(
                        settings.of(member.name()).stream().flatMap(found -> found.faults().stream()),
                        site.runs().of(member).stream())
                .toList();
    }

    /** What gives members {@code force-new-cluster}, by their names. */
    public Map<String, List<String>> forcedBy() {
        Map<String, List<String>> places = new LinkedHashMap<>();
        members.forEach(member -> member.host()
                .map(HostEvidence::forcedBy)
                .filter(files -> !files.isEmpty())
                .ifPresent(files -> places.put(member.name(), files)));
        return places;
    }

    /** The members that one of these keeps from starting. */
    public List<String> having(HostFact.Kind kind) {
        return names(member -> member.has(kind));
    }

    /** The members of which their runtime or their process shows one of these. */
    public List<String> reporting(HostFact.Kind kind) {
        return names(member -> runProblems(member).stream().anyMatch(fact -> fact.is(kind)));
    }

    /**
     * Whether a member that is down has shown that it cannot start with its files, and applying the cluster file would change them. That
     * they differ from the cluster file does not show this: a change may be pending, or half done.
     */
    public boolean needsNewFiles(MemberEvidence member) {
        boolean lacksProgram = member.findings()
                .filter(found -> found.installation().version().isEmpty()
                        || found.newerCluster().isPresent())
                .filter(found -> found.management().obstacle().isEmpty())
                .isPresent();
        boolean hasFailed = !member.lastError().isEmpty()
                || member.keepsFailing()
                || !member.obstacles().isEmpty()
                || site.history().moved().contains(member.name())
                || records.failures().stream().anyMatch(FailedRepair::isFailedStart);
        return lacksProgram
                || member.has(HostFact.Kind.VERSION)
                || member.has(HostFact.Kind.OWN_CERTIFICATE)
                || (member.misconfigured() && hasFailed);
    }

    /** Whether a quorum serves from the disks that were missing. That none is reported as missing does not show this. */
    public boolean hasDisksAgain() {
        List<String> mounted = reporting(HostFact.Kind.DISK_MOUNTED);
        List<String> voters = names(member -> member.votes() && mounted.contains(member.name()));
        return quorum() && voters.size() >= state().orElseThrow().votes().needed();
    }

    /** The errors in its log, without those that have not recurred since the last plan: that plan has caused or repaired them. */
    public Optional<RecentErrors> log(MemberEvidence member) {
        Duration ahead = member.host().map(HostEvidence::ahead).orElse(Duration.ZERO);
        return site.runs()
                .log(member)
                .map(log -> records.lastPlan()
                        .map(end -> log.after(end.plus(ahead)))
                        .orElse(log));
    }

    /** The changes that may be why it does not serve. None if its host shows the reason, or if it only waits for other members. */
    public List<HostFact> changesOf(MemberEvidence member) {
        boolean unexplained = conditionOf(member).canVote()
                && member.obstacles().isEmpty()
                && !member.diskFull()
                && !(member.hasProcess() && tooFewRun() && member.restarts() == 0);
        return site.runs().of(member).stream()
                .filter(problem -> unexplained && problem.kind() == HostFact.Kind.CHANGED)
                .toList();
    }

    /** An earlier revision, if the leader has far less now. */
    public Optional<RevisionRecord> fallenFrom() {
        return past.highest().filter(earlier -> hasFallen(state(), earlier));
    }

    /** Whether the leader lacks writes that the cluster had. Other members may not have applied all writes yet. */
    public static boolean hasFallen(Optional<ClusterState> state, RevisionRecord earlier) {
        return state.flatMap(ClusterState::leaderRevision)
                .filter(earlier::isLostAt)
                .isPresent();
    }

    public boolean quorum() {
        return state().filter(ClusterState::quorum).isPresent();
    }

    /**
     * Hanging writes are a lost quorum if the files of too many members are damaged. If etcd refuses to report any status to this
     * user, nothing is known about the quorum.
     */
    public boolean lacksQuorum() {
        if (quorum()) {
            return hosts()
                    && state().orElseThrow().writesHang()
                    && !votesAtBest().present();
        }
        return loginRefusal().isEmpty()
                || state().filter(state -> state.refusal().isEmpty()).isPresent();
    }

    /** Whether every member passes the proof. */
    public boolean allServe() {
        return quorum()
                && members(condition -> condition != MemberCondition.SERVES).isEmpty();
    }

    /** Whether the hosts show that too few members run for a quorum. A copy votes while its original is down. */
    public boolean tooFewRun() {
        long running = members.stream()
                .filter(member -> conditionOf(member).canVote()
                        ? conditionOf(member) != MemberCondition.STOPPED
                        : member.hasProcess()
                                && member.originalAmong(members)
                                        .filter(original -> !original.hasProcess())
                                        .isPresent())
                .count();
        return members.stream().anyMatch(member -> member.host().isPresent())
                && names(MemberCondition.NOT_INSPECTED).isEmpty()
                && running < votesAtBest().needed();
    }

    /** The votes if every member that has its data is started. */
    public Quorum votesAtBest() {
        int voters = state().isPresent() && unlistedVoters().isEmpty()
                ? state().get().votes().voters()
                : votersOnDisk();
        int able = (int) members(MemberCondition::canVote).stream()
                .filter(MemberEvidence::votes)
                .filter(member -> state().isPresent()
                        || member.data()
                                .filter(DataDirectory::isOfRemovedMember)
                                .isEmpty())
                .count();
        return new Quorum(voters, Math.min(voters, able));
    }

    /** The voters that were added and never started, if only a database shows them. Without a leader, etcdctl gets no member list. */
    public List<Member> unlistedVoters() {
        if (quorum() || (state().isPresent() && subject.unknown().isEmpty())) {
            return List.of();
        }
        List<Long> known = Stream.concat(
                        state().stream()
                                .flatMap(state -> state.listed().stream())
                                .map(Member::id),
                        members.stream()
                                .flatMap(member -> member.data().stream())
                                .map(DataDirectory::memberId))
                .toList();
        return survivor().flatMap(MemberEvidence::data).flatMap(DataDirectory::database).stream()
                .flatMap(database -> database.cluster().members().stream())
                .filter(member -> !member.started() && !member.learner() && !known.contains(member.id()))
                .toList();
    }

    /** The cluster file can have members that never joined. They must not make a stopped cluster look like a lost one. */
    private int votersOnDisk() {
        return survivor()
                .flatMap(MemberEvidence::data)
                .map(DataDirectory::voters)
                .filter(voters -> voters > 0)
                .orElse(members.size());
    }

    /**
     * All expired certificates that can be the cause: of the endpoints, of the members and, if no member answers, of this machine.
     * Its file of CAs may have expired ones that nobody needs.
     */
    public List<ExpiredCertificate> allExpired() {
        return Stream.of(
                        state().isEmpty() ? client.expired().stream() : Stream.<ExpiredCertificate>empty(),
                        members.stream()
                                .flatMap(member -> member.findings().stream())
                                .flatMap(found -> found.certificates().expired().stream()),
                        client.endpoints().stream().flatMap(endpoint -> endpoint.expired().stream()))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** The member of whose data most can be kept, of those that do not serve. It may be damaged. */
    public Optional<MemberEvidence> survivor() {
        Set<String> unlisted = members.stream()
                .filter(member -> !member.listed())
                .map(MemberEvidence::name)
                .collect(Collectors.toSet());
        return copies().ranked(clusterId(), unlisted).findFirst();
    }

    /** The same among {@code candidates}, by their data alone. The members that answer may be those that have lost it. */
    public Optional<MemberEvidence> survivorAmong(List<MemberEvidence> candidates) {
        return copies().ranked(Optional.empty(), Set.of())
                .filter(candidates::contains)
                .findFirst();
    }

    /** The snapshot, if it has writes that {@code data} lacks. */
    public Optional<LastSnapshot> snapshotAfter(DataDirectory data) {
        return past.snapshot()
                .filter(last -> last.revision() > data.highestRevision()
                        && last.saved().isAfter(site.history().since()));
    }
}
