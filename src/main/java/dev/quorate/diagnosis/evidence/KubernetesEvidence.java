package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.remote.ExpiredKubelet;
import dev.quorate.model.spec.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What can keep Kubernetes down although etcd is healthy.
 *
 * @param pods the cluster, if its members are static pods of kubeadm
 * @param stopped the members on whose hosts a recovery has stopped the API server
 * @param stoppedControllers the members on whose hosts only the controller manager is stopped
 * @param expired certificates of kubeadm, including those that only clients use
 * @param unread why these files could not be read, by the name of the member
 * @param kubelets those whose own certificate has expired, by the name of the member on their node
 */
public record KubernetesEvidence(
        Optional<ClusterSpec> pods,
        List<String> stopped,
        List<String> stoppedControllers,
        List<ExpiredCertificate> expired,
        Map<String, String> unread,
        Map<String, ExpiredKubelet> kubelets) {
    public static final KubernetesEvidence NONE =
            new KubernetesEvidence(Optional.empty(), List.of(), List.of(), List.of(), Map.of(), Map.of());
}
