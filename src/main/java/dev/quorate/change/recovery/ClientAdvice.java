package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.ApplicationFinder;
import dev.quorate.model.application.FoundApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an operator must do for the clients of a cluster after its data was replaced, as far as its keys tell.
 *
 * @param contents empty if the data is not on this machine
 * @param restarted the members on whose hosts the recovery has restarted an API server of Kubernetes
 * @param others the addresses of its other API servers
 */
record ClientAdvice(
        VerifiedSnapshot snapshot, Optional<ApplicationData> contents, List<String> restarted, List<String> others) {

    List<String> lines() {
        List<String> lines = new ArrayList<>(aboutKubernetes());
        lines.addAll(ClientWarnings.advice(applications(), restarted));
        if (snapshot.authentication()) {
            lines.add("authentication is enabled, with the users and passwords from the restored data; if the"
                    + " root password is lost, set a new one with recover auth");
            lines.add(ClientWarnings.RESTART_LOGINS);
        }
        return lines;
    }

    private List<Application> applications() {
        if (contents.isPresent()) {
            return contents.get().applications();
        }
        var finder = new ApplicationFinder();
        snapshot.prefixes().forEach(prefix -> finder.add(prefix.word()));
        return finder.found().stream()
                .map(FoundApplication::application)
                .distinct()
                .toList();
    }

    static boolean hasPrefix(VerifiedSnapshot snapshot, String prefix) {
        return snapshot.prefixes().stream().map(Bytes::toString).anyMatch(each -> each.startsWith(prefix));
    }

    private List<String> aboutKubernetes() {
        List<String> lines = new ArrayList<>();
        if (!restarted.isEmpty()) {
            lines.add("the API server is ready on %s; if the cluster has other nodes, restart their kubelets"
                    .formatted(String.join(", ", restarted)));
        }
        if (!others.isEmpty()) {
            lines.add(("restart the API server at %s, and its controller manager and scheduler; Quorate could not"
                            + " reach it")
                    .formatted(String.join(", ", others)));
        }
        return lines;
    }

    /** What the operator agrees to; the parameters are those of this record. */
    static List<String> beforeRecovery(List<String> restarted, List<String> others) {
        List<String> lines = new ArrayList<>();
        if (!restarted.isEmpty()) {
            lines.add("the Kubernetes API server on %s is stopped during the recovery"
                    .formatted(String.join(", ", restarted)));
        }
        if (!others.isEmpty()) {
            lines.add("stop the Kubernetes API server at %s yourself, because it is not a pod on one of these hosts"
                    .formatted(String.join(", ", others)));
        }
        return lines;
    }
}
