package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.membership.UnmanagedMember;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.LocalPeerProbe;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Asks the peer ports of members that were added and have not joined. One that runs as a separate cluster answers there with its own member list. */
record JoinerPort(EtcdClient client, Duration timeout) {

    /** By the ID of the member. Nothing for a port that does not answer, because this machine may not be allowed to reach it. */
    Map<String, List<HostFact>> of(ClusterState state, List<Member> added) throws InterruptedException {
        LoopbackRule rule = LoopbackRule.of(client.endpoints());
        Map<Endpoint, Member> urls = new LinkedHashMap<>();
        added.forEach(member -> member.peerUrls().forEach(url -> urls.put(new Endpoint(url), member)));
        urls.keySet().removeIf(url -> url.fault().isPresent() || url.socket().isPresent() || !rule.allows(url));
        Map<String, List<HostFact>> facts = new HashMap<>();
        for (var reply : EndpointQuery.ask(List.copyOf(urls.keySet()), timeout, url -> isSeparate(url, state))) {
            Member member = Objects.requireNonNull(urls.get(reply.endpoint()));
            if (reply.value().orElse(false)) {
                String list = UnmanagedMember.of("NAME", member).initialCluster(state.listed());
                facts.put(
                        member.hexId(),
                        List.of(HostFact.of(
                                "joiner-answers-alone", reply.endpoint().host(), list)));
            }
        }
        return facts;
    }

    private boolean isSeparate(Endpoint url, ClusterState state) {
        Set<Endpoint> peers = client.page(url, "/members")
                .map(LocalPeerProbe::parse)
                .orElse(Map.of())
                .keySet();
        return !peers.isEmpty()
                && state.listed().stream()
                        .filter(Member::joined)
                        .flatMap(member -> member.peerUrls().stream())
                        .map(Endpoint::new)
                        .noneMatch(peers::contains);
    }
}
