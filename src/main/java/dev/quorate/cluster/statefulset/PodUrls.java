package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The URLs of a StatefulSet's members, and the pods that they lead to. */
public record PodUrls(StatefulSetDefinition definition) {

    /** The endpoints of its pods; that of the first pod if it is scaled to zero. */
    public List<Endpoint> endpoints() {
        return pods().stream().map(this::endpoint).toList();
    }

    private List<String> pods() {
        return definition.pods(Math.max(1, definition.replicas()));
    }

    /**
     * The client URL of {@code pod}, with a host name that leads to no other pod. An advertised name is preferred, because the
     * certificate has it. A chart may also advertise its Service.
     */
    public Endpoint endpoint(String pod) {
        Endpoint listening = listening(pod);
        String host = advertised(pod)
                .map(Endpoint::host)
                .filter(name -> firstLabel(name).equals(pod))
                .findFirst()
                .orElse(inCluster(pod) + "cluster.local");
        return new Endpoint("%s://%s:%d".formatted(listening.secure() ? "https" : "http", host, listening.port()));
    }

    /** The port that other pods use, with TLS if there is one. */
    private Endpoint listening(String pod) {
        return urls(pod, Setting.LISTEN_CLIENT_URLS)
                .min(Comparator.comparing((Endpoint url) -> url.host().matches("127\\..*|localhost|::1"))
                        .thenComparing(url -> !url.secure()))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "cannot determine the client port of the pod %s from the %s"
                                .formatted(pod, definition.spec().described()),
                        "forward the port with 'kubectl port-forward', and run 'connect' with that endpoint"));
    }

    private Stream<Endpoint> urls(String pod, Setting setting) {
        return definition.settings(pod).list(setting).stream()
                .map(Endpoint::new)
                .filter(url -> url.fault().isEmpty() && url.socket().isEmpty());
    }

    private String inCluster(String pod) {
        return "%s.%s.%s.svc."
                .formatted(
                        pod,
                        definition.json().get("spec").text("serviceName"),
                        definition.spec().namespace());
    }

    private static String firstLabel(String host) {
        return host.split("\\.", 2)[0];
    }

    private Stream<Endpoint> advertised(String pod) {
        return Stream.of(Setting.ADVERTISE_CLIENT_URLS, Setting.INITIAL_ADVERTISE_PEER_URLS)
                .flatMap(setting -> urls(pod, setting));
    }

    /** The pod that advertises {@code host}, or has it as its name in the cluster's DNS, in any of the short forms. */
    private Optional<String> podNamedIn(String host) {
        String pod = firstLabel(host);
        boolean named = pod.matches(Pattern.quote(definition.spec().name()) + "-\\d{1,9}")
                && (host.startsWith(inCluster(pod))
                        || (host.contains(".") && inCluster(pod).startsWith(host + "."))
                        || advertised(pod).anyMatch(url -> url.host().equals(host)));
        return named ? Optional.of(pod) : Optional.empty();
    }

    /** The pods that {@code url} may lead to: one, or all for the URL of a Service, or none if it is not a URL of these members. */
    List<String> podsAt(Endpoint url) {
        if (url.fault().isPresent() || url.socket().isPresent()) {
            return List.of();
        }
        return podNamedIn(url.host())
                .map(List::of)
                .orElseGet(() -> pods().stream()
                        .filter(pod ->
                                advertised(pod).anyMatch(own -> own.authority().equals(url.authority())))
                        .toList());
    }

    /** The port in {@code pod} that {@code url} leads to. A Service may have another port than its pods. */
    int portAt(Endpoint url, String pod) {
        boolean direct = podNamedIn(url.host()).isPresent()
                || Stream.of(Setting.LISTEN_CLIENT_URLS, Setting.LISTEN_PEER_URLS)
                        .flatMap(setting -> urls(pod, setting))
                        .anyMatch(own -> own.port() == url.port());
        return direct ? url.port() : listening(pod).port();
    }

    /** Whether {@code url} leads to one pod by that pod's name. */
    boolean namesPod(Endpoint url) {
        return url.fault().isEmpty()
                && url.socket().isEmpty()
                && podNamedIn(url.host()).isPresent();
    }

    /** Whether the members create their own certificates for clients, so that there is no CA to verify them with. */
    public boolean hasAutomaticTls() {
        String pod = pods().getFirst();
        return endpoint(pod).secure()
                && definition.settings(pod).get(Setting.CERT_FILE).isEmpty();
    }
}
