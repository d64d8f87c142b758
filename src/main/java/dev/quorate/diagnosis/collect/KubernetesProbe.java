package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.ExpiredKubelet;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.kubernetes.NodeCertificates;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.KubernetesEvidence;
import dev.quorate.model.spec.ClusterSpec;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the {@link KubernetesEvidence} from the hosts. */
record KubernetesProbe(Clock clock, Clock working) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private record OnHost(
            ApiServers.StoppedPods stopped, List<ExpiredCertificate> expired, Optional<ExpiredKubelet> kubelet) {}

    /** @param answering the members whose hosts answer */
    KubernetesEvidence of(ClusterSpec cluster, List<NodeLayout> answering) throws InterruptedException {

        boolean kubeadm = MemberOwner.of(cluster).issuer() == MemberOwner.Issuer.KUBEADM;
        List<String> stopped = new ArrayList<>();
        List<String> controllers = new ArrayList<>();
        List<ExpiredCertificate> expired = new ArrayList<>();
        Map<String, String> unread = new TreeMap<>();
        Map<String, ExpiredKubelet> kubelets = new TreeMap<>();
        for (HostReply<OnHost> reply : HostAnswers.await(answering, working, TIMEOUT, layout -> ask(layout, kubeadm))
                .values()) {
            reply.failure().ifPresent(failure -> unread.put(reply.member(), failure.what()));
            switch (reply.value().map(OnHost::stopped).orElse(ApiServers.StoppedPods.NONE)) {
                case API_SERVER -> stopped.add(reply.member());
                case CONTROLLER_MANAGER -> controllers.add(reply.member());
                case NONE -> {}
            }
            reply.value().map(OnHost::expired).ifPresent(expired::addAll);
            reply.value().flatMap(OnHost::kubelet).ifPresent(kubelet -> kubelets.put(reply.member(), kubelet));
        }
        return new KubernetesEvidence(
                kubeadm ? Optional.of(cluster) : Optional.empty(), stopped, controllers, expired, unread, kubelets);
    }

    private OnHost ask(NodeLayout layout, boolean kubeadm) throws InterruptedException {
        return new OnHost(
                ApiServers.stoppedOn(layout),
                kubeadm ? expired(NodeCertificates.of(layout)) : List.of(),
                kubeadm ? ExpiredKubelet.on(layout.host()) : Optional.empty());
    }

    private List<ExpiredCertificate> expired(NodeCertificates node) {
        return node.expiredAt(clock.instant()).stream()
                .map(kind -> new ExpiredCertificate(
                        node.member(),
                        kind.certificate(node.directory()).toString(),
                        node.get(kind).orElseThrow().validity().notAfter()))
                .sorted(Comparator.comparing(ExpiredCertificate::name))
                .toList();
    }
}
