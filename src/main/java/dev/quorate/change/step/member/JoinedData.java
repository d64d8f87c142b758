package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ShellCommand;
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
     * Compares the hash of {@code learner}, which must have applied the log, if its peer URL can be asked. It is asked only once.
     *
     * @throws OperatorException if no voting member has the same hash
     */
    public void requireSameHash(EtcdClient client, Member learner) throws InterruptedException {
        Optional<Endpoint> peerUrl = learner.peerUrls().stream()
                .filter(url -> url.startsWith("http://") || (overTls.isPresent() && url.startsWith("https://")))
                .map(Endpoint::new)
                .findFirst();
        Optional<EndpointStatus> own = hashRequested || peerUrl.isEmpty()
                ? Optional.empty()
                : status(client, learner).flatMap(Reply::value);
        if (own.isEmpty()) {
            return;
        }
        hashRequested = true;
        long revision = own.get().header().revision();
        Duration timeout = TO_HASH.plus(DataTime.of(own.get().dbSize()));
        PeerHash port = peerUrl.get().secure() ? overTls.orElseThrow() : PeerHash.FROM_HERE;
        Optional<HashKv> hash = port.ask(client, peerUrl.get(), revision, timeout);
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

    /** Waits until {@code voter} knows of its promotion, and compares its data unless that was done before. */
    public StepState afterPromotion(EtcdClient client, Member voter, Polling polling, String found)
            throws InterruptedException {
        var brief = new Polling(polling.pause(), RunningCluster.PROBE_TIMEOUT, polling.interval());
        DatabaseWait.toReceive(client, brief).until(() -> votes(client, voter));
        return sameHash ? StepState.done(found) : compare(client, voter, found);
    }

    private boolean votes(EtcdClient client, Member member) throws InterruptedException {
        return status(client, member)
                .flatMap(Reply::value)
                .filter(status -> !status.learner())
                .isPresent();
    }

    /** One other member with the same hash is enough, because damage to a third is not the fault of this join. */
    StepState compare(EtcdClient client, Member voter, String found) throws InterruptedException {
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
                return refusal(
                        "has joined, but its data differs from that of the other members. It is a voting member now, and its clients can read wrong data");
            }
            if (equal > 1
                    && compared.uncompared().stream()
                            .noneMatch(each -> each.name().equals(at.text()))) {
                return StepState.done(found);
            }
            why = compared.uncompared().stream()
                    .map(UncomparedMember::why)
                    .findFirst()
                    .orElse("no other member is responding");
        }
        return StepState.done(
                found,
                List.of(
                        "it is not known whether %s has the same data as the other members (%s); doctor can compare them"
                                .formatted(name, why)));
    }

    private StepState.Blocked refusal(String what) {
        return new StepState.Blocked(
                name + " " + what,
                "run 'member remove %s'. The cluster's raft log probably does not match its database, so another join would end the same way; to get a new log, run 'snapshot save FILE', then 'recover restore FILE'"
                        .formatted(ShellCommand.quote(name)));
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
