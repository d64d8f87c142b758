package dev.quorate.change.runtime.statefulset;

import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import java.util.Optional;
import java.util.stream.Stream;

/** The DNS name in a member's peer URL. The other members dial it to send a snapshot, and with TLS they resolve it to check a certificate. */
record PeerName(PodAccess access, StatefulSetDefinition definition) {

    /** Whether the name exists only while the pod is ready. False if the user may not read the Service. */
    boolean needsReadyPod() throws InterruptedException {
        return url().contains("//" + access.name() + "." + service())
                && access.kubectl()
                        .getIfPermitted("services", service())
                        .filter(found -> !found.get("spec")
                                .text("publishNotReadyAddresses")
                                .equals("true"))
                        .isPresent();
    }

    /** Whether the other members reject its certificate as long as the name does not exist. */
    boolean isChecked() {
        return url().startsWith("https:")
                && definition
                        .settings(access.name())
                        .get(Setting.PEER_TRUSTED_CA_FILE)
                        .isPresent();
    }

    /** Why the member's own pod would never take part again. */
    Optional<StepState.Blocked> refusalOfNewPod() throws InterruptedException {
        return definition.replicas() > 1 && isChecked() && readinessNeedsPeers() && needsReadyPod()
                ? Optional.of(refusal("the other members would reject the certificate of its next pod"))
                : Optional.empty();
    }

    /** Every probe is taken to need a quorum, except those for an open port and for etcd's liveness. */
    boolean readinessNeedsPeers() {
        return Stream.of("readinessProbe", "startupProbe")
                .map(definition.container()::get)
                .anyMatch(probe -> probe.exists()
                        && !probe.has("tcpSocket")
                        && !probe.get("httpGet").text("path").startsWith("/livez"));
    }

    StepState.Blocked refusal(String consequence) {
        return new StepState.Blocked(
                "the Service %s gives a pod its name only when it is ready, and it cannot become ready alone, so %s"
                        .formatted(service(), consequence),
                "run: "
                        + access.kubectl()
                                .line(
                                        "patch",
                                        "service",
                                        service(),
                                        "--patch={\"spec\":{\"publishNotReadyAddresses\":true}}"));
    }

    private String service() {
        return definition.json().get("spec").text("serviceName");
    }

    private String url() {
        return definition
                .settings(access.name())
                .get(Setting.INITIAL_ADVERTISE_PEER_URLS)
                .orElse("");
    }
}
