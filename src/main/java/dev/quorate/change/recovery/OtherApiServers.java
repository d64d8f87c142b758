package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.Interruption;
import dev.quorate.change.kubernetes.ApiReadiness;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.KubernetesKeys;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.application.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The API servers of Kubernetes that are registered in the data of a recovery, and that it cannot restart. Those that this machine can
 * reach are asked whether they are ready.
 */
final class OtherApiServers {
    private final ApiServers restarted;
    private Predicate<String> usesCluster = _ -> true;

    OtherApiServers(ApiServers restarted) {
        this.restarted = restarted;
    }

    /** A snapshot may be from another cluster, whose API servers must not be contacted. */
    void askOnly(List<String> addresses) {
        usesCluster = addresses::contains;
    }

    /** What to do for each, and what is known about it. */
    List<String> report(ApplicationData contents, Host here) {
        KubernetesKeys data = contents.kubernetes();
        List<String> lines = restarted.others(data.apiServers()).stream()
                .map(address -> "restart the API server at %s, and its controller manager and scheduler; %s"
                        .formatted(Quoting.of(address), described(readiness(address, data, here))))
                .collect(Collectors.toCollection(ArrayList::new));
        if (restarted.names().isEmpty() && contents.applications().contains(Application.KUBERNETES)) {
            lines.add(
                    "only etcd has been recovered; after you have restarted the API servers, check Kubernetes with: kubectl get --raw /readyz");
            List<String> keys = data.encryptionKeys();
            if (!keys.isEmpty()) {
                lines.add("the API servers need the keys for objects that are " + String.join(", or ", keys));
            }
        }
        return lines;
    }

    private ApiReadiness readiness(String address, KubernetesKeys data, Host here) {
        Optional<String> url = data.url(address);
        try {
            return url.isPresent() && usesCluster.test(address)
                    ? ApiReadiness.of(url.get(), here)
                    : ApiReadiness.UNKNOWN;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private static String described(ApiReadiness readiness) {
        return switch (readiness) {
            case READY -> "it reports that it is ready, but it may still have the old data in its cache";
            case NOT_READY -> "it is not ready";
            case UNKNOWN -> "Quorate could not check whether it is ready";
        };
    }
}
