package dev.quorate.testing;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.AlarmList;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Membership;
import dev.quorate.adapter.etcd.Membership.Added;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A cluster whose members and their states a test defines. Other endpoints refuse connections, and other calls fail the test. */
public final class FakeCluster extends FakePages {

    /** The id of a member that is added. */
    public static final long ADDED = 0xadd;

    public static final long CLUSTER = 0xc1;

    private final List<Endpoint> endpoints;
    private final List<Member> members = new ArrayList<>();
    private final Map<String, Integer> hashes = new HashMap<>();
    private final Map<Endpoint, EndpointStatus> answers = new LinkedHashMap<>();
    private final FakeDelays delays = new FakeDelays();
    private final AtomicInteger entries = new AtomicInteger();
    private final List<Alarm> alarms = new ArrayList<>();
    private final Map<Endpoint, Snapshots> snapshots = new LinkedHashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Deque<Refusal> refusals = new ArrayDeque<>();
    private final Map<Endpoint, Long> nameless = new HashMap<>();
    private final List<Endpoint> connected = new ArrayList<>();
    private Duration allowance = Duration.ZERO;
    private List<Member> before = List.of();
    private int delay;
    private boolean permitted = true;
    private boolean quorum = true;
    private String version = "3.5.16";
    private @Nullable Failure loginRefused;
    private Optional<FakeCluster> whole = Optional.empty();

    /** What a member sends that is asked for a snapshot. */
    @FunctionalInterface
    public interface Snapshots {
        void sendTo(Maintenance.SnapshotSink sink) throws IOException;
    }

    public FakeCluster(String... endpoints) {
        this.endpoints = List.of(endpoints).stream().map(Endpoint::new).toList();
    }

    /** A voting member with one client URL, which does not answer until told to. */
    public FakeCluster member(long id, String name, String clientUrl) {
        return member(id, name, "http://peer" + id + ":2380", clientUrl);
    }

    public FakeCluster member(long id, String name, String peerUrl, String clientUrl) {
        members.add(new Member(id, name, List.of(peerUrl), List.of(clientUrl), false));
        return this;
    }

    public FakeCluster learner(long id, String name, String clientUrl) {
        members.add(new Member(id, name, List.of("http://peer" + id + ":2380"), List.of(clientUrl), true));
        return this;
    }

    /** A member that was added and has never started. */
    public FakeCluster unstarted(long id) {
        members.add(new Member(id, "", List.of("http://peer" + id + ":2380"), List.of(), false));
        return this;
    }

    /** {@code endpoint} is answered by member {@code id}, which knows {@code leader} (0 for none). */
    public FakeCluster answering(String endpoint, long id, long leader, long raftIndex, String... errors) {
        ResponseHeader header = new ResponseHeader(CLUSTER, id, 9, 3);
        EndpointStatus status = new EndpointStatus(
                header, version, 20480, 16384, leader, raftIndex, 3, raftIndex, false, List.of(errors));
        return answering(endpoint, status);
    }

    public FakeCluster answering(String endpoint, EndpointStatus status) {
        answers.put(new Endpoint(endpoint), status);
        return this;
    }

    /** Who answers from now on runs {@code newVersion}. */
    public FakeCluster running(String newVersion) {
        version = newVersion;
        return this;
    }

    /** The member at {@code endpoint}, which answers, keeps its data as {@code storage} says. */
    public FakeCluster storing(String endpoint, EndpointStatus.Storage storage) {
        answers.computeIfPresent(
                new Endpoint(endpoint), (_, status) -> FakeStatuses.with(status, status.leader(), storage));
        return this;
    }

    /** {@code endpoint} takes calls and never answers. */
    public FakeCluster frozen(String endpoint) {
        delays.frozen.add(new Endpoint(endpoint));
        return this;
    }

    /** {@code endpoint} takes calls at once and answers them after {@code delay}: a machine that has too much to do. */
    public FakeCluster slow(String endpoint, Duration delay) {
        delays.slow.put(new Endpoint(endpoint), delay);
        return this;
    }

    /** The first {@code calls} to {@code endpoint} give up before it answers. */
    public FakeCluster unanswered(String endpoint, int calls) {
        delays.unanswered.put(new Endpoint(endpoint), new AtomicInteger(calls));
        return this;
    }

    /** {@code endpoint} takes no connection and refuses none. */
    public FakeCluster blackHole(String endpoint) {
        delays.holes.add(new Endpoint(endpoint));
        return this;
    }

    /** Member {@code id} has raised an alarm. */
    public FakeCluster alarmed(long id, Alarm.Type type) {
        alarms.add(new Alarm(id, type));
        return this;
    }

    /** {@code endpoint} sends this snapshot. */
    public FakeCluster snapshot(String endpoint, Snapshots sent) {
        snapshots.put(new Endpoint(endpoint), sent);
        return this;
    }

    /** The next change of the membership is refused, and the one after it by the next of {@code reasons}. */
    public FakeCluster refusing(Refusal... reasons) {
        refusals.addAll(List.of(reasons));
        return this;
    }

    /** A member that was added to be reached at {@code peerUrl} and has never started. */
    public FakeCluster unstarted(long id, String peerUrl, boolean learner) {
        members.add(new Member(id, "", List.of(peerUrl), List.of(), learner));
        return this;
    }

    /** A learner that has started, and is reached by its peers at {@code peerUrl}. */
    public FakeCluster startedLearner(long id, String name, String peerUrl) {
        members.add(new Member(id, name, List.of(peerUrl), List.of(), true));
        return this;
    }

    /** What was changed, in order: {@code move-leader b}. */
    public List<String> changes() {
        return changes;
    }

    /** A promotion is told by as many membership lists later only, as by a follower that sent it on to the leader. */
    public FakeCluster tellingPromotionsAfter(int lists) {
        delay = lists;
        return this;
    }

    /** What needs a quorum is not answered. */
    public FakeCluster withoutQuorum() {
        quorum = false;
        return this;
    }

    /** What needs a quorum is answered again. */
    public FakeCluster withQuorum() {
        quorum = true;
        return this;
    }

    /** Nobody is let in. */
    public FakeCluster refusingLogins(Failure reason) {
        loginRefused = reason;
        return this;
    }

    /** Gives the member at {@code endpoint} other data than the rest, whose hash is 0. */
    public FakeCluster hashing(String endpoint, int hash) {
        hashes.put(endpoint, hash);
        return this;
    }

    /** The member list of {@code endpoint} shows the member {@code id} as unstarted. */
    public FakeCluster namelessAt(String endpoint, long id) {
        nameless.put(new Endpoint(endpoint), id);
        return this;
    }

    public FakeCluster distant(Duration extraTime) {
        allowance = extraTime;
        return this;
    }

    /** Whether the alarms were listed, which etcd does through its log. */
    public boolean hasNewEntry() {
        return entries.get() > 0;
    }

    @Override
    public void connectInAdvance(List<Endpoint> wanted) {
        connected.addAll(wanted);
    }

    @Override
    public List<Endpoint> connected() {
        return List.copyOf(connected);
    }

    @Override
    public Duration distanceAllowance() {
        return allowance;
    }

    @Override
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    @Override
    public EtcdClient at(Endpoint endpoint) {
        FakeCluster there = new FakeCluster(endpoint.text());
        members.forEach(member -> there.members.add(
                nameless.getOrDefault(endpoint, 0L) == member.id()
                        ? new Member(member.id(), "", member.peerUrls(), List.of(), false)
                        : member));
        there.answers.putAll(answers);
        there.hashes.putAll(hashes);
        there.delays.addAll(delays);
        there.quorum = quorum;
        there.loginRefused = loginRefused;
        there.whole = Optional.of(this);
        return there;
    }

    @Override
    public Membership membership() {
        return new Membership() {
            @Override
            public MemberList list(boolean linearizable) {
                EndpointStatus who = answer(endpoints.getFirst());
                if (linearizable && !quorum && who.version().compareTo("3.5") > 0) {
                    FakeDelays.freeze();
                }
                if (!before.isEmpty() && delay-- > 0) {
                    return new MemberList(who.header(), before);
                }
                return new MemberList(who.header(), members);
            }

            @Override
            public Added add(PeerUrls peerUrls, boolean learner) {
                refuseIfTold();
                Member added = new Member(ADDED, "", peerUrls.list(), List.of(), learner);
                members.add(added);
                changes.add("add " + String.join(",", peerUrls.list()) + (learner ? " as learner" : ""));
                return new Added(answer(endpoints.getFirst()).header(), added, members);
            }

            @Override
            public MemberList remove(long id) {
                refuseIfTold();
                changes.add("remove " + Long.toHexString(id));
                members.removeIf(member -> member.id() == id);
                return list(false);
            }

            @Override
            public MemberList update(long id, PeerUrls peerUrls) {
                throw unforeseen();
            }

            @Override
            public MemberList promote(long id) {
                if (whole.isPresent()) {
                    whole.get().changes.add("at " + endpoints.getFirst().text());
                    return whole.get().membership().promote(id);
                }
                refuseIfTold();
                if (members.stream().noneMatch(member -> member.id() == id && member.learner())) {
                    throw refused(Refusal.NO_LEARNER);
                }
                before = List.copyOf(members);
                changes.add("promote " + Long.toHexString(id));
                members.replaceAll(member -> member.id() == id
                        ? new Member(id, member.name(), member.peerUrls(), member.clientUrls(), false)
                        : member);
                return list(false);
            }
        };
    }

    /** Only a read of one key, which needs a quorum. */
    @Override
    public Keys keys() {
        return (Keys) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Keys.class}, (_, call, _) -> {
            if (!call.getName().equals("range")) {
                throw unforeseen();
            }
            requirePermission();
            if (!quorum) {
                FakeDelays.freeze();
            }
            return new RangeResponse(answer(endpoints.getFirst()).header(), List.of(), false, 0);
        });
    }

    @Override
    public Maintenance maintenance() {
        return new UnforeseenMaintenance() {
            @Override
            public EndpointStatus status(Endpoint endpoint) {
                return answer(endpoint);
            }

            @Override
            public HashKv hashKv(Endpoint endpoint, long revision) {
                requirePermission();
                return new HashKv(status(endpoint).header(), hashes.getOrDefault(endpoint.text(), 0), -1, revision);
            }

            @Override
            public AlarmList alarms() {
                whole.orElse(FakeCluster.this).entries.incrementAndGet();
                return new AlarmList(new ResponseHeader(CLUSTER, 0, 9, 3), alarms);
            }

            @Override
            public ResponseHeader moveLeader(Endpoint leader, long target) {
                EndpointStatus asked = answer(leader);
                if (asked.leader() != asked.header().memberId()) {
                    throw OperatorException.of(ExitCode.ERROR, "etcdserver: not leader");
                }
                changes.add("move-leader " + Long.toHexString(target));
                answers.replaceAll((endpoint, status) -> FakeStatuses.led(status, target));
                return asked.header();
            }

            @Override
            public String snapshot(Endpoint endpoint, SnapshotSink sink) throws IOException {
                Snapshots sent = snapshots.get(endpoint);
                if (sent == null) {
                    throw unforeseen();
                }
                sent.sendTo(sink);
                return "";
            }
        };
    }

    private void refuseIfTold() {
        if (!refusals.isEmpty()) {
            throw refused(refusals.removeFirst());
        }
    }

    private static OperatorException refused(Refusal reason) {
        return new OperatorException(new Failure("etcdserver: refused", Hint.NONE, ExitCode.ERROR, reason));
    }

    /** The user may see the members and their status, but neither keys nor hashes. */
    public FakeCluster withoutPermissions() {
        permitted = false;
        return this;
    }

    private void requirePermission() {
        if (!permitted) {
            throw new OperatorException(
                    new Failure("permission denied", Hint.NONE, ExitCode.ERROR, Refusal.NOT_PERMITTED));
        }
    }

    private EndpointStatus answer(Endpoint endpoint) {
        if (loginRefused != null) {
            throw new OperatorException(loginRefused);
        }
        delays.await(endpoint);
        EndpointStatus answer = answers.get(endpoint);
        if (answer == null) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION, "nothing listens at " + endpoint, "is etcd running there?");
        }
        return answer;
    }

    @Override
    public Optional<X509Certificate> serverCertificate(Endpoint endpoint) {
        return Optional.empty();
    }

    @Override
    public PortState portState(Endpoint endpoint) {
        return PortState.openIf(delays.frozen.contains(endpoint) || answers.containsKey(endpoint));
    }

    @Override
    public Readiness readiness(Endpoint endpoint, Duration timeout) {
        return Readiness.READY;
    }

    @Override
    public void close() {}
}
