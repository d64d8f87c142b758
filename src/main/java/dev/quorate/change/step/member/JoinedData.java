package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DataTime;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.data.DatabaseWait;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.UncomparedMember;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the data of a joining member with that of the others. Raft only proves that it has their log, and a database can have
 * writes that its log lacks, as after a start with {@code --force-new-cluster}.
 */
public final class JoinedData {

    private static final Duration TO_HASH = Duration.ofMinutes(2);

    private static final int MAX_COMPARISONS = 4;
    private static final Duration BETWEEN_COMPARISONS = Duration.ofSeconds(2);
    private static final String NEW_LOG =
            "the cluster's raft log probably does not match its database, so another join would end the same way; to get a new log, run 'snapshot save FILE', then 'recover restore FILE'";

    private final String name;
    private final List<Endpoint> endpoints;
    private Optional<EndpointStatus> source = Optional.empty();
    private final Optional<PeerHash> overTls;
    private boolean seenBehind;
    private boolean hashRequested;
    private boolean sameHash;

    /** @param endpoints of the member; empty to use those that it advertises */
    public JoinedData(String name, List<Endpoint> endpoints) {
        this(name, endpoints, Optional.empty());
    }

    /** @param overTls how to ask its peer port if that uses TLS; empty if it cannot be asked */
    public JoinedData(String name, List<Endpoint> endpoints, Optional<PeerHash> overTls) {
        this.overTls = overTls;
        this.name = name;
        this.endpoints = endpoints;
    }

    /**
     * Whether {@code learner} still has entries to apply. This is known only if it answers.
     * Once it has been seen with a lower revision, silence is not enough.
     *
     * @throws OperatorException if it has applied them, but lacks writes
     */
    public boolean isApplying(EtcdClient client, Member learner) throws InterruptedException {
        Optional<EndpointStatus> own;
        try (var answer = client.ask(() -> status(client, learner))) {
            if (source.isEmpty()) {
                source = first(client, client.endpoints()).value();
            }
            own = answer.get().flatMap(Reply::value);
        }
        if (source.isEmpty() || own.isEmpty()) {
            return seenBehind;
        }
        long wanted = source.get().header().revision();
        seenBehind = own.get().header().revision() < wanted;
        if (!seenBehind || own.get().raftAppliedIndex() < source.get().raftIndex()) {
            return seenBehind;
        }
        // A status has the revision from before its index was read.
        Optional<Long> revision = status(client, learner)
                .flatMap(Reply::value)
                .map(again -> again.header().revision());
        if (revision.isPresent() && revision.get() < wanted) {
            throw refusal("has applied the raft log, but has revision %d instead of %d, so it remains a learner"
                            .formatted(revision.get(), wanted))
                    .failure();
        }
        return revision.isEmpty();
    }

    /**
     * Compares the hash of {@code learner}, which must have applied the log, if its peer URL can be asked. One that responds to this
     * machine is asked only once, because it can also be compared right after its promotion.
     *
     * @return why it must not get a vote now; empty if it may
     * @throws OperatorException if no voting member has the same hash
     */
    public Optional<String> requireSameHash(EtcdClient client, Member learner) throws InterruptedException {
        Optional<EndpointStatus> own = status(client, learner).flatMap(Reply::value);
        Optional<Endpoint> peerUrl = learner.peerUrls().stream()
                .filter(url -> url.startsWith("http://") || (overTls.isPresent() && url.startsWith("https://")))
                .map(Endpoint::new)
                .findFirst();
        Optional<EndpointStatus> size = own.or(() -> source);
        if (!sameHash && !hashRequested && peerUrl.isPresent() && size.isPresent()) {
            hashRequested = own.isPresent();
            compareAtPeerUrl(client, learner, peerUrl.get(), size.get());
        }
        return sameHash || own.isPresent()
                ? Optional.empty()
                : Optional.of(
                        "the learner is not responding to this machine, so its data cannot be compared with that of the other members");
    }

    private void compareAtPeerUrl(EtcdClient client, Member learner, Endpoint peerUrl, EndpointStatus status)
            throws InterruptedException {
        long revision = status.header().revision();
        Duration timeout = TO_HASH.plus(DataTime.of(status.dbSize()));
        PeerHash port = peerUrl.secure() ? overTls.orElseThrow() : PeerHash.FROM_HERE;
        Optional<HashKv> hash = port.ask(client, peerUrl, revision, timeout);
        if (hash.isEmpty()) {
            return;
        }
        List<Integer> others =
                EndpointQuery.ask(
                                client.endpoints(),
                                timeout,
                                at -> client.maintenance().hashKv(at, revision, timeout))
                        .stream()
                        .flatMap(reply -> reply.value().stream())
                        .filter(other -> other.header().memberId() != learner.id()
                                && other.compactRevision() == hash.get().compactRevision())
                        .map(HashKv::hash)
                        .toList();
        sameHash = others.contains(hash.get().hash());
        if (!sameHash && !others.isEmpty()) {
            throw refusal("has other data than the voting members at revision %d, so it remains a learner"
                            .formatted(revision))
                    .failure();
        }
    }

    /** Whether the member answers this machine and follows a leader. */
    boolean responds(EtcdClient client, Member member) throws InterruptedException {
        return status(client, member)
                .flatMap(Reply::value)
                .filter(status -> status.leader() != 0)
                .isPresent();
    }

    /** Takes the vote of a member away again. etcd can do that only by a removal. */
    @FunctionalInterface
    public interface Removal {
        void run() throws InterruptedException;
    }

    /**
     * Waits until {@code voter} knows of its promotion, and compares its data unless that was done before.
     *
     * @throws OperatorException if it is not found to have the same data, after its {@code removal}
     */
    public void afterPromotion(EtcdClient client, Member voter, Polling polling, Removal removal)
            throws InterruptedException {
        var brief = new Polling(polling.pause(), RunningCluster.PROBE_TIMEOUT, polling.interval());
        DatabaseWait.toReceive(client, brief).until(() -> votes(client, voter));
        if (sameHash) {
            return;
        }
        Optional<Doubt> doubt = compare(client, voter);
        for (int attempt = 1;
                attempt < MAX_COMPARISONS
                        && doubt.filter(found -> !found.differs()).isPresent();
                attempt++) {
            polling.pause().sleep(BETWEEN_COMPARISONS);
            doubt = compare(client, voter);
        }
        if (doubt.isPresent()) {
            throw removed(doubt.get(), removal);
        }
    }

    private OperatorException removed(Doubt doubt, Removal removal) throws InterruptedException {
        try {
            removal.run();
        } catch (OperatorException e) {
            return OperatorException.of(
                    ExitCode.ERROR,
                    "%s. It is a voting member now, its clients may read wrong data, and it could not be removed: %s"
                            .formatted(doubt.text(), e.failure().what()),
                    "run 'member remove %s'".formatted(ShellCommand.quote(name)),
                    e);
        }
        return OperatorException.of(
                ExitCode.ERROR,
                doubt.text() + ", so it was removed from the cluster again",
                doubt.differs() ? NEW_LOG : "remove that obstacle, and add the member again");
    }

    /** Why a voter must not be relied on. */
    record Doubt(boolean differs, String text) {}

    private boolean votes(EtcdClient client, Member member) throws InterruptedException {
        return status(client, member)
                .flatMap(Reply::value)
                .filter(status -> !status.learner())
                .isPresent();
    }

    /** One other member with the same hash is enough, because damage to a third is not the fault of this join. */
    Optional<Doubt> compare(EtcdClient client, Member voter) throws InterruptedException {
        Optional<Reply<EndpointStatus>> own = status(client, voter);
        String why = "it is not responding to this machine";
        if (own.isPresent()) {
            Endpoint at = own.get().endpoint();
            Map<Endpoint, EndpointStatus> all =
                    new LinkedHashMap<>(Map.of(at, own.get().value().orElseThrow()));
            EndpointQuery.ask(client.endpoints(), RunningCluster.PROBE_TIMEOUT, client.maintenance()::status)
                    .forEach(reply -> reply.value()
                            .filter(status -> status.leader() != 0)
                            .ifPresent(status -> all.put(reply.endpoint(), status)));
            MemberHashes compared = MemberHashes.of(client, all, TO_HASH);
            int equal = Collections.frequency(
                    compared.hashes().values(), compared.hashes().get(at));
            if (compared.gap().behind().containsKey(at)
                    || (equal == 1 && compared.hashes().size() > 1)) {
                return Optional.of(
                        new Doubt(true, name + " has joined, but its data differs from that of the other members"));
            }
            if (equal > 1
                    && compared.uncompared().stream()
                            .noneMatch(each -> each.name().equals(at.text()))) {
                return Optional.empty();
            }
            why = compared.uncompared().stream()
                    .map(UncomparedMember::why)
                    .findFirst()
                    .orElse("no other member is responding");
        }
        return Optional.of(new Doubt(
                false, "it is not known whether %s has the same data as the other members (%s)".formatted(name, why)));
    }

    private StepState.Blocked refusal(String what) {
        return new StepState.Blocked(
                name + " " + what, "run 'member remove %s'; %s".formatted(ShellCommand.quote(name), NEW_LOG));
    }

    /** Far away, the handshake with a member that has started then shares its round trips with the checks before its first status. */
    void connectInAdvance(EtcdClient client, Member member) {
        if (client.isDistant() && member.started()) {
            client.connectInAdvance(endpointsOf(member));
        }
    }

    private List<Endpoint> endpointsOf(Member member) {
        return endpoints.isEmpty()
                ? member.clientUrls().stream().map(Endpoint::new).toList()
                : endpoints;
    }

    /** Empty unless this very member answers. */
    private Optional<Reply<EndpointStatus>> status(EtcdClient client, Member member) throws InterruptedException {
        List<Endpoint> own = endpointsOf(member);
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(first(client, own))
                        .filter(reply -> reply.value()
                                .filter(status -> status.header().memberId() == member.id())
                                .isPresent());
    }

    private static Reply<EndpointStatus> first(EtcdClient client, List<Endpoint> endpoints)
            throws InterruptedException {
        return EndpointQuery.untilFirst(endpoints, RunningCluster.PROBE_TIMEOUT, client.maintenance()::status)
                .getLast();
    }
}
