package dev.quorate.feature.data.kube;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What the objects of Kubernetes say about its controller managers. */
record ControllerRecords(KubeRegistry now) {

    private static final Pattern IMAGE =
            Pattern.compile("(?:kube-controller-manager|kubernetes|hyperkube)[\\w-]*:v1\\.(\\d{1,4})\\.");
    private static final Pattern KUBEADM = Pattern.compile("(?m)^kubernetesVersion: \"?v?1\\.(\\d{1,4})\\.");
    private static final Pattern KUBELET = Pattern.compile("^v1\\.(\\d{1,4})\\.");

    /** An API server may be so many minor releases newer than a kubelet, and one newer than a controller manager. */
    private static final int KUBELET_SKEW = 3;

    /** The values of N for which they may run Kubernetes 1.N; empty if nothing tells. */
    List<Integer> minorVersions() {
        List<Integer> pods = find(IMAGE, "pods/kube-system/kube-controller-manager-", "spec", "containers", "image");
        if (!pods.isEmpty()) {
            return pods;
        }
        List<Integer> kubeadm = find(KUBEADM, "configmaps/kube-system/kubeadm-config", "data", "ClusterConfiguration");
        Optional<Integer> kubelet = find(KUBELET, "minions/", "status", "nodeInfo", "kubeletVersion").stream()
                .max(Comparator.naturalOrder());
        // A newer kubelet shows that the cluster was upgraded without kubeadm.
        if (kubelet.isEmpty() || kubeadm.stream().anyMatch(minor -> minor >= kubelet.get())) {
            return kubeadm;
        }
        return IntStream.rangeClosed(kubelet.get() - 1, kubelet.get() + KUBELET_SKEW)
                .boxed()
                .toList();
    }

    private List<Integer> find(Pattern version, String path, String... fields) {
        List<String> texts = new ArrayList<>();
        now.eachBelow(path, object -> texts.addAll(object.texts(fields)));
        return texts.stream()
                .flatMap(text -> version.matcher(text).results())
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    /** The host name of the one that leads. It appends an underscore and a random ID. */
    Optional<String> leader() {
        return now.at("leases/kube-system/kube-controller-manager").stream()
                .flatMap(lease -> lease.texts("spec", "holderIdentity").stream())
                .filter(holder -> !holder.isEmpty())
                .map(holder -> holder.replaceFirst("_[^_]*$", ""))
                .findFirst();
    }

    /** The addresses of the API servers that run. Each probably has a controller manager beside it. */
    List<String> apiServers() {
        List<StoredObject> keys = new ArrayList<>();
        now.eachBelow("masterleases/", keys::add);
        return keys.stream()
                .filter(key -> key.stored().lease() != 0)
                .map(key -> key.name().name())
                .toList();
    }
}
