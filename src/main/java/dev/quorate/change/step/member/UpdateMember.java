package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Tells the other members at which peer URLs they will find a member. This comes before it is restarted there: until then,
 * they keep the connections that they have, and afterwards they look for it at the right place (etcd issue 8268).
 */
public record UpdateMember(JoiningMember member, RunningCluster cluster) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("update member", member.name());
    }

    @Override
    public StepState inspect() {
        try (EtcdClient client = cluster.connect()) {
            Optional<Member> known = find(client);
            if (known.isEmpty() || member.hasUrlsOf(known.get())) {
                return StepState.done();
            }
            if (known.get().learner()) {
                return StepState.blocked(
                        member.name() + " is a learner, and some releases of etcd promote a learner whose URLs change",
                        "promote it first: member promote " + member.name());
            }
            return StepState.needed(
                    "the other members currently expect it at "
                            + String.join(",", known.get().peerUrls()),
                    List.of("member update %s --peer-urls=%s"
                            .formatted(member.name(), String.join(",", member.peerUrls()))));
        }
    }

    private Optional<Member> find(EtcdClient client) {
        return member.among(RunningCluster.members(client));
    }

    @Override
    public void apply() throws InterruptedException {
        PeerUrls urls = PeerUrls.of(member.peerUrls());
        try (EtcdClient client = cluster.connect()) {
            cluster.change(
                    client,
                    () -> find(client).ifPresent(known -> client.membership().update(known.id(), urls)));
        }
    }
}
