package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A member on an SSH host, and the names and addresses that lead to it. */
record HostedMember(ClusterSpec cluster, NodeSpec spec) {

    String address() {
        return spec.address();
    }

    SshSettings ssh() {
        return HostSettings.of(cluster, spec);
    }

    /** What this machine dials to test the way to {@code endpoint}: that itself, unless its name is unknown here. */
    Endpoint dialled(Endpoint endpoint) {
        return RouteSearch.isUnresolved(endpoint)
                ? new Endpoint((address().contains(":") ? "[" + address() + "]" : address()) + ":" + endpoint.port())
                : endpoint;
    }

    /** Whether {@code host} is another word for its address. */
    boolean isCalled(String host) {
        return spec.isAt(host) || ssh().destination().equals(host);
    }

    boolean advertises(String host) {
        return advertised().filter(url -> url.host().equals(host)).isPresent();
    }

    /** Where its host connects to for {@code endpoint}. The host resolves the names of the cluster, but may not know the operator's. */
    String target(Endpoint endpoint) {
        return onlyLoopback(endpoint).orElse(advertises(endpoint.host()) ? endpoint.host() : address());
    }

    /** A member that serves only its own host has a certificate for the name that clients use there. */
    String serverName(Endpoint endpoint) {
        return onlyLoopback(endpoint)
                .flatMap(_ -> advertised())
                .filter(LoopbackRule::isLocal)
                .orElse(endpoint)
                .host();
    }

    private Optional<Endpoint> advertised() {
        return Optional.of(new Endpoint(new MemberUrls(cluster).advertiseClients(spec)))
                .filter(HostedMember::isTcp);
    }

    /** The loopback address on which it listens with the port of {@code endpoint}, unless it listens elsewhere too. */
    private Optional<String> onlyLoopback(Endpoint endpoint) {
        List<Endpoint> urls = listening(
                endpoint, Setting.LISTEN_CLIENT_URLS, Setting.LISTEN_CLIENT_HTTP_URLS, Setting.LISTEN_METRICS_URLS);
        return urls.stream().allMatch(HostedMember::isLoopback)
                ? urls.stream().map(Endpoint::host).findFirst()
                : Optional.empty();
    }

    boolean servesOnlyPagesAt(Endpoint endpoint) {
        return !listening(endpoint, Setting.LISTEN_CLIENT_HTTP_URLS, Setting.LISTEN_METRICS_URLS)
                .isEmpty();
    }

    private List<Endpoint> listening(Endpoint samePort, Setting... options) {
        return MemberRuntime.of(cluster).isolation().settingsAtAddress(cluster, spec).stream()
                .flatMap(settings -> Stream.of(options).flatMap(option -> urls(settings, option)))
                .map(Endpoint::new)
                .filter(url -> isTcp(url) && url.port() == samePort.port())
                .toList();
    }

    /** Debian's package leaves the client URLs at etcd's default. */
    private static Stream<String> urls(NodeSettings settings, Setting option) {
        List<String> urls = settings.list(option);
        return urls.isEmpty() && option.equals(Setting.LISTEN_CLIENT_URLS)
                ? Stream.of("http://localhost:2379")
                : urls.stream();
    }

    private static boolean isLoopback(Endpoint url) {
        return LoopbackRule.isLocal(url) && !url.host().matches("[0.:]+");
    }

    static boolean isTcp(Endpoint endpoint) {
        return endpoint.fault().isEmpty() && endpoint.socket().isEmpty();
    }
}
