package dev.quorate.diagnosis.rules;

import static dev.quorate.diagnosis.rules.MemberFixtures.CLUSTER;
import static dev.quorate.diagnosis.rules.MemberFixtures.data;
import static dev.quorate.diagnosis.rules.MemberFixtures.database;
import static dev.quorate.diagnosis.rules.MemberFixtures.findings;
import static dev.quorate.diagnosis.rules.MemberFixtures.host;
import static dev.quorate.diagnosis.rules.MemberFixtures.log;
import static dev.quorate.diagnosis.rules.MemberFixtures.status;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.diagnosis.evidence.ClientEvidence;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ClusterHistory;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.diagnosis.evidence.EndpointEvidence.Identity;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.KubernetesEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MassDeletion;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.PastData;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.PeerNetwork;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.evidence.SiteEvidence;
import dev.quorate.diagnosis.evidence.StrayFiles;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.SampleTraffic;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.RevisionGap;
import dev.quorate.session.health.SizeLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** ClusterEvidence of a cluster that is broken as a test says. Its members are etcd1, etcd2 and so on. */
public final class BrokenCluster {

    private static final long ROOM = 50_000_000_000L;

    private final List<MemberEvidence> members = new ArrayList<>();
    private final List<EndpointEvidence> endpoints = new ArrayList<>();
    private final List<ExpiredCertificate> expired = new ArrayList<>();
    private Optional<Failure> refusal = Optional.empty();
    private Failure silence = Failure.of(ExitCode.BAD_CONNECTION, "refused");
    private final List<SizeLog.Entry> seen = new ArrayList<>();
    private Optional<UnfinishedRecovery> recovery = Optional.empty();
    private KubernetesEvidence kubernetes = KubernetesEvidence.NONE;
    private Duration waited = Duration.ofSeconds(5);
    private Optional<LastSnapshot> snapshot = Optional.empty();
    Optional<RevisionRecord> highest = Optional.empty();
    ServingEvidence serving = ServingEvidence.NONE;
    private ClusterHistory history = ClusterHistory.NONE;
    private Optional<Boolean> decides = Optional.empty();
    private PeerNetwork peers = PeerNetwork.NONE;
    public RunEvidence runs = RunEvidence.NONE;
    private EvidenceSubject.Known known = EvidenceSubject.Known.HOSTS;

    /** A healthy member, with what its status says is wrong. */
    public BrokenCluster serving(String... errors) {
        return add(Optional.of(status(1, errors)), Optional.of(host(State.RUNNING, ROOM)), "", Optional.empty());
    }

    /** A member that runs but knows no leader. */
    BrokenCluster leaderless(long term, long index) {
        MemberFindings findings = findings(data(term, index, Optional.empty()), "", List.of());
        return add(Optional.of(status(0)), Optional.of(host(State.RUNNING, ROOM)), "", Optional.of(findings));
    }

    /** A member that runs but does not answer. */
    BrokenCluster unanswering() {
        return unanswering(findings(data(2, 10, Optional.empty()), "", List.of()));
    }

    BrokenCluster unanswering(MemberFindings findings) {
        return add(Optional.empty(), Optional.of(host(State.RUNNING, ROOM)), "", Optional.of(findings));
    }

    /** A member that ended, and its data. */
    public BrokenCluster stopped(long term, long index) {
        return dead(ROOM, findings(data(term, index, Optional.empty()), "", List.of()));
    }

    /** A member that ended, and its data, whose database says how many voting members the cluster had. */
    BrokenCluster stoppedOf(int voters) {
        var data = new DataDirectory(log(CLUSTER, 2, 10), Optional.of(database(voters, false)), Optional.empty());
        return dead(ROOM, findings(Optional.of(data), "", List.of()));
    }

    /** A member that ended, and its data, whose database says that it is a learner besides three voting members. */
    BrokenCluster stoppedLearner() {
        var data = new DataDirectory(log(CLUSTER, 2, 10), Optional.of(database(4, true)), Optional.empty());
        var found = Optional.of(findings(Optional.of(data), "", List.of()));
        var host = Optional.of(host(State.DEAD, ROOM));
        members.add(new MemberEvidence("learner", Optional.empty(), true, host, "", found));
        return this;
    }

    /** A member that ended, and data of another cluster. */
    BrokenCluster foreign() {
        DataDirectory data = new DataDirectory(log(CLUSTER + 1, 9, 99), Optional.empty(), Optional.empty());
        return dead(ROOM, findings(Optional.of(data), "", List.of()));
    }

    /** A member that ended with a fatal line in its log. */
    BrokenCluster ended(String reason, String... differences) {
        return dead(ROOM, findings(data(2, 10, Optional.empty()), reason, List.of(differences)));
    }

    BrokenCluster withClosedClientUrl(String member, String url) {
        peers = new PeerNetwork(List.of(), Map.of(member, new Endpoint(url)));
        return this;
    }

    /** It is in the cluster file, but not in the member list. */
    BrokenCluster unlisted(MemberFindings findings) {
        return unlisted(State.DEAD, findings);
    }

    BrokenCluster unlisted(State service, MemberFindings findings) {
        members.add(new MemberEvidence(
                "etcd" + (members.size() + 1),
                Optional.empty(),
                false,
                Optional.of(host(service, ROOM)),
                "",
                Optional.of(findings)));
        return this;
    }

    /** It has the data of another cluster, of three members. */
    BrokenCluster ofLargerCluster() {
        return unlisted(findings(
                MemberFixtures.dataAt(members.size() + 1, 40, 50)
                        .map(data -> new DataDirectory(log(CLUSTER + 1, 9, 99), data.database(), Optional.empty())),
                "",
                List.of()));
    }

    BrokenCluster withFullDisk() {
        return dead(0, findings(data(2, 10, Optional.empty()), "", List.of()));
    }

    BrokenCluster withoutData() {
        return dead(ROOM, findings(Optional.empty(), "", List.of()));
    }

    BrokenCluster damaged() {
        return dead(ROOM, findings(data(2, 10, Optional.of("the database is truncated")), "", List.of()));
    }

    /** A member whose log is damaged, and whose database has this revision at index 10. */
    BrokenCluster withDatabaseOnly(long revision) {
        return databaseOnly(log(CLUSTER, 2, 3), revision);
    }

    BrokenCluster withoutLog() {
        return databaseOnly(new MemberLog(0, 0, LogPosition.START, 0, 0, 0, false, LogEnd.NONE, Optional.empty()), 10);
    }

    private BrokenCluster databaseOnly(MemberLog log, long revision) {
        return dead(ROOM, findings(Optional.of(MemberFixtures.databaseOnly(log, revision)), "", List.of()));
    }

    BrokenCluster createdAt(Instant time) {
        return recorded(new ClusterHistory(time, Set.of(), Set.of(), Optional.empty()));
    }

    BrokenCluster recorded(ClusterHistory record) {
        history = record;
        return this;
    }

    /** A recovery has made it from another cluster, of which one more member is left. That one is {@code off}, or else runs. */
    BrokenCluster withExcluded(boolean off) {
        String name = "etcd" + (members.size() + 1);
        var data = new DataDirectory(log(CLUSTER + 2, 9, 99), Optional.empty(), Optional.empty());
        members.add(new MemberEvidence(
                name,
                Optional.empty(),
                evidence().state().isEmpty(),
                off ? Optional.empty() : Optional.of(host(State.RUNNING, ROOM)),
                off ? "cannot connect" : "",
                off ? Optional.empty() : Optional.of(findings(Optional.of(data), "", List.of()))));
        return recoveredAs(CLUSTER, CLUSTER + 2, members.size());
    }

    /** On record, etcd1 has become the cluster {@code id}, and the members with these numbers were left in {@code old}. */
    BrokenCluster recoveredAs(long id, long old, Integer... excluded) {
        List<ExcludedMember> leftOut = Stream.of(excluded)
                .map(n -> new ExcludedMember("etcd" + n, "10.0.0." + n, "10.0.0." + n + ":2379", old, n))
                .toList();
        var record = new ClusterRecord(
                id, "token", Instant.EPOCH, Instant.EPOCH, 1, Map.of(1L, "etcd1"), List.of(old), leftOut);
        return recorded(new ClusterHistory(Instant.MIN, Set.of(), Set.of(), Optional.of(record)));
    }

    /** A read that needs a quorum has succeeded. */
    BrokenCluster deciding() {
        decides = Optional.of(true);
        return this;
    }

    BrokenCluster servingAhead(Duration time) {
        var host = new HostEvidence(State.RUNNING, ROOM, time, StrayFiles.NONE, List.of());
        return add(Optional.of(status(1)), Optional.of(host), "", Optional.empty());
    }

    BrokenCluster servingWithForceFlag() {
        var host = new HostEvidence(State.RUNNING, ROOM, Duration.ZERO, StrayFiles.NONE, List.of("/etc/etcd.yml"));
        return add(Optional.of(status(1)), Optional.of(host), "", Optional.empty());
    }

    BrokenCluster servingUnreached() {
        return add(Optional.of(status(1)), Optional.empty(), "cannot connect", Optional.empty());
    }

    BrokenCluster servingOnFullDisk() {
        return add(Optional.of(status(1)), Optional.of(host(State.RUNNING, 0)), "", Optional.empty());
    }

    /** The only member of another cluster. */
    BrokenCluster rescued(String member, long revision) {
        return answering(member, new Identity(CLUSTER + 1, member, Set.of(7L), 7, revision));
    }

    /** The last member has announced its name and client URL under the ID of the first. */
    BrokenCluster withFirstNameOverwritten() {
        Member copy = members.getLast().state().orElseThrow().member();
        return listingFirstAs(new Member(1, copy.name(), List.of(), copy.clientUrls(), false), "etcd1");
    }

    /** The cluster file lacks the host of the first member. */
    BrokenCluster withoutFirstHost() {
        members.set(0, MemberEvidence.withoutHost(members.getFirst().state().orElseThrow()));
        return this;
    }

    BrokenCluster withFirstPeerUrl(String url) {
        Member own = members.getFirst().state().orElseThrow().member();
        return listingFirstAs(new Member(1, own.name(), List.of(url), own.clientUrls(), false), "");
    }

    private BrokenCluster listingFirstAs(Member entry, String alias) {
        MemberEvidence first = members.getFirst();
        MemberState own = first.state().orElseThrow();
        MemberState state =
                new MemberState(entry, own.endpoint(), own.status(), own.failure(), own.latency()).withAlias(alias);
        members.set(
                0,
                new MemberEvidence(
                        first.name(), Optional.of(state), true, first.host(), first.problem(), first.findings()));
        return this;
    }

    /** A voting member that was added, but has never started. The cluster file does not have it. */
    BrokenCluster unstarted() {
        var member = new Member(0xab, "", List.of("https://10.0.0.9:2380"), List.of(), false);
        members.add(MemberEvidence.withoutHost(
                new MemberState(member, Optional.empty(), Optional.empty(), Optional.empty(), Duration.ZERO)));
        return this;
    }

    /** A member whose host does not answer. */
    public BrokenCluster off() {
        return add(Optional.empty(), Optional.empty(), "cannot connect", Optional.empty());
    }

    /** A member whose host answers but does not let us read its data. */
    BrokenCluster unreadable() {
        return add(Optional.empty(), Optional.of(host(State.DEAD, ROOM)), "permission denied", Optional.empty());
    }

    BrokenCluster answering(long clusterId, String member, long revision) {
        return answering(member, new Identity(clusterId, member, Set.of(1L, 2L, 3L), 1, revision));
    }

    BrokenCluster answering(String member, Identity identity) {
        endpoints.add(new EndpointEvidence(new Endpoint(member + ":2379"), Optional.of(identity), List.of()));
        return this;
    }

    /** A voting member of a cluster of three voting members and a learner. */
    BrokenCluster answeringNextToLearner(String member) {
        return answering(member, new Identity(CLUSTER, member, Set.of(1L, 2L, 3L, 4L), Set.of(4L), false, 1, 500));
    }

    /** A member that leads a cluster of its own, which has the same ID. */
    BrokenCluster alone(long id) {
        return answering("etcd" + id, new Identity(CLUSTER, "etcd" + id, Set.of(id), id, 500));
    }

    BrokenCluster measured(Map<String, Integer> hashes, Map<String, Double> syncs) {
        Map<Endpoint, Integer> byEndpoint = new HashMap<>();
        hashes.forEach((id, sum) -> byEndpoint.put(new Endpoint(id.replace("etcd", "https://10.0.0.") + ":2379"), sum));
        serving = new ServingEvidence(
                Optional.empty(),
                new MemberHashes(100, byEndpoint, RevisionGap.NONE, List.of()),
                SampleTraffic.syncing(syncs),
                MassDeletion.Search.NONE,
                Map.of(),
                0);
        return this;
    }

    /** A healthy member with another version of etcd. */
    BrokenCluster running(String version) {
        var status = new EndpointStatus(status(1).header(), version, 20_000, 16_000, 1, 10, 2, 10, false, List.of());
        return add(Optional.of(status), Optional.of(host(State.RUNNING, ROOM)), "", Optional.empty());
    }

    BrokenCluster expired(ExpiredCertificate certificate) {
        expired.add(certificate);
        return this;
    }

    /** How the members that are added later fail to give their status. */
    BrokenCluster failingWith(Failure failure) {
        silence = failure;
        return this;
    }

    BrokenCluster refusing(Failure failure) {
        refusal = Optional.of(failure);
        return this;
    }

    BrokenCluster seen(SizeLog.Entry entry) {
        seen.add(entry);
        return this;
    }

    /** It is on record with this revision. Members that serve have 100. */
    BrokenCluster had(long revision, boolean exact) {
        highest = Optional.of(
                new RevisionRecord(Path.of("revision"), Instant.EPOCH, revision, exact, RevisionRecord.Break.NONE));
        return this;
    }

    /** A member that ended with a database of this revision. */
    BrokenCluster stoppedAt(long revision) {
        return stopped(findings(MemberFixtures.dataAt(1, revision, 10), "", List.of()));
    }

    public BrokenCluster stopped(MemberFindings findings) {
        return dead(ROOM, findings);
    }

    /** The last member is up to date with its leader, and yet has only this revision. */
    BrokenCluster lacking(long revision) {
        Endpoint last = members.getLast().state().flatMap(MemberState::endpoint).orElseThrow();
        return with(new MemberHashes(
                revision, Map.of(), new RevisionGap(100, Map.of(last, revision), members.size()), List.of()));
    }

    BrokenCluster saved(LastSnapshot last) {
        snapshot = Optional.of(last);
        return this;
    }

    /** The last member is a learner. */
    BrokenCluster asLearner() {
        members.add(MemberFixtures.asLearner(members.removeLast()));
        return this;
    }

    /** The last member, which is down, is in this custody. */
    BrokenCluster in(ExternalManagement management) {
        members.add(MemberFixtures.with(members.removeLast(), management));
        return this;
    }

    /** This machine has no record that its members have ever joined. */
    BrokenCluster withoutRecord() {
        known = EvidenceSubject.Known.CLUSTER_FILE;
        return this;
    }

    BrokenCluster during(UnfinishedRecovery unfinished) {
        recovery = Optional.of(unfinished);
        return this;
    }

    BrokenCluster with(KubernetesEvidence found) {
        kubernetes = found;
        runs = new RunEvidence(runs.reports(), found.pods().or(runs::cluster));
        return this;
    }

    BrokenCluster with(MemberHashes hashes) {
        serving = new ServingEvidence(Optional.empty(), hashes, Map.of(), MassDeletion.Search.NONE, Map.of(), 0);
        return this;
    }

    BrokenCluster with(PeerLink... links) {
        peers = new PeerNetwork(List.of(links));
        return this;
    }

    BrokenCluster after(Duration timeout) {
        waited = timeout;
        return this;
    }

    /** Nothing is known of its hosts. */
    BrokenCluster withoutFile() {
        known = EvidenceSubject.Known.ENDPOINTS;
        return this;
    }

    ClusterEvidence evidence() {
        List<MemberState> states =
                members.stream().flatMap(member -> member.state().stream()).toList();
        Optional<ClusterState> state =
                states.stream().anyMatch(each -> each.status().isPresent())
                        ? Optional.of(new ClusterState(CLUSTER, states, decides))
                        : Optional.empty();
        return new ClusterEvidence(
                new EvidenceSubject(
                        "prod",
                        " prod",
                        known,
                        known == EvidenceSubject.Known.ENDPOINTS
                                ? Optional.of(new UnknownCluster("etcd", List.of("10.0.0.1"), "", ""))
                                : Optional.empty()),
                new ClientEvidence(state, refusal, Optional.empty(), endpoints, expired, serving, LoadEvidence.NONE),
                members,
                new SiteEvidence(history, recovery, kubernetes, peers, runs, Loss.V2.UNAFFECTED, Map.of()),
                new PastData(seen, highest, snapshot),
                LocalRecords.NONE,
                new Depth(Depth.Level.REPAIR, Duration.ZERO, waited));
    }

    public Assessment assessment() {
        return DiagnosisRules.assess(evidence());
    }

    Diagnosis diagnosis() {
        return assessment().diagnosis();
    }

    private BrokenCluster dead(long free, MemberFindings findings) {
        return add(Optional.empty(), Optional.of(host(State.DEAD, free)), "", Optional.of(findings));
    }

    BrokenCluster add(
            Optional<EndpointStatus> status,
            Optional<HostEvidence> host,
            String problem,
            Optional<MemberFindings> findings) {
        int number = members.size() + 1;
        String name = "etcd" + number;
        Endpoint endpoint = new Endpoint("https://10.0.0." + number + ":2379");
        Member member = new Member(number, name, List.of(), List.of(endpoint.text()), false);
        Optional<Failure> failure = status.isPresent() ? Optional.empty() : Optional.of(silence);
        MemberState state = new MemberState(member, Optional.of(endpoint), status, failure, Duration.ofMillis(2));
        members.add(new MemberEvidence(name, Optional.of(state), true, host, problem, findings));
        return this;
    }
}
