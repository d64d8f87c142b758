package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.change.snapshot.VerifiedSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What an operator must do for the clients of a cluster after its data was replaced, as far as its keys tell. */
record ClientAdvice(VerifiedSnapshot snapshot) {

    private static final Map<String, String> CLIENTS = clients();

    private static Map<String, String> clients() {
        Map<String, String> clients = new LinkedHashMap<>();
        clients.put(
                "/registry/",
                "Kubernetes uses this data: restart every kube-apiserver, then kube-controller-manager, kube-scheduler and the kubelets");
        clients.put("/service/", "Patroni may use this data: check with 'patronictl list' that it has one leader");
        clients.put("/calico/", "Calico uses this data: restart calico-node and calico-kube-controllers");
        clients.put("/coreos.com/network/", "flannel uses this data: restart flanneld");
        return clients;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        CLIENTS.forEach((prefix, advice) -> {
            if (snapshot.prefixes().stream().map(Bytes::toString).anyMatch(each -> each.startsWith(prefix))) {
                lines.add(advice);
            }
        });
        if (snapshot.authentication()) {
            lines.add(
                    "authentication is enabled, with the users and passwords of the restored data; if that of root is lost, recover auth sets a new one");
        }
        return lines;
    }
}
