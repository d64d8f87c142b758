package dev.quorate.model.spec;

import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec.By;
import dev.quorate.model.spec.ConfigurationSpec.Listening;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.ConfigurationSpec.Reach;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The URLs of the members of a cluster. */
public record MemberUrls(ClusterSpec spec) {

    private static final String EVERYWHERE = "0.0.0.0";
    private static final String LOOPBACK = "127.0.0.1";

    /** The comma-separated URLs on which {@code member} listens for clients. */
    public String listenClients(NodeSpec member) {
        Listening listening = listening();
        List<String> hosts = hosts(member, listening.clients());
        String own = urls(spec.tls().clients().scheme(), hosts, ports().client());
        return Stream.concat(Stream.of(own), listening.extraClientUrls().stream())
                .collect(Collectors.joining(","));
    }

    public String listenPeers(NodeSpec member) {
        return url(spec.tls().peers().scheme(), host(member, listening().peers()), ports().peer());
    }

    /**
     * The comma-separated URLs on which {@code member} serves metrics and health; empty if there is no separate port for them.
     */
    public Optional<String> listenMetrics(NodeSpec member) {
        if (ports().metrics().isEmpty()) {
            return Optional.empty();
        }
        List<String> hosts = hosts(member, Reach.ADDRESS);
        return Optional.of(
                urls(listening().metricsScheme(), hosts, ports().metrics().getAsInt()));
    }

    /** The URL for clients. A container often advertises one that works only inside its network, so it has its endpoint instead.
     * A pod may advertise its Service, so it has its own address. */
    public String advertiseClients(NodeSpec member) {
        String url = mainClients(member);
        return spec.tls().underWay().map(change -> change.clientUrl(url)).orElse(url);
    }

    /** The URL that clients should use. It is the advertised one, except while clients change to TLS. */
    public String forClients(NodeSpec member) {
        return spec.tls().connection() == TlsMode.NONE ? advertiseClients(member) : mainClients(member);
    }

    private String mainClients(NodeSpec member) {
        if (member.container().isPresent()) {
            return member.container().get().endpointOf(member.name(), spec.name());
        }
        String standard =
                url(spec.tls().clients().scheme(), named(member, advertised().clients()), ports().client());
        return spec.service().statefulSet().isPresent()
                ? standard
                : mainUrl(member, Setting.ADVERTISE_CLIENT_URLS, standard);
    }

    /** The URL for clients on the host of {@code member}, or in the network of its container if that publishes no port. */
    public String localClients(NodeSpec member) {
        return member.container()
                        .filter(container -> container.endpoint().isEmpty())
                        .isPresent()
                ? ContainerSpec.innerUrl(new NodeSettings(member.overrides().options()))
                : forClients(member);
    }

    public String advertisePeers(NodeSpec member) {
        return peerUrl(mainUrl(
                member,
                Setting.INITIAL_ADVERTISE_PEER_URLS,
                url(spec.tls().peers().scheme(), named(member, advertised().peers()), ports().peer())));
    }

    private String peerUrl(String url) {
        return spec.tls().underWay().map(change -> change.peerUrl(url)).orElse(url);
    }

    /** {@code standard}, unless the member has its own URLs and it is not among them. */
    private static String mainUrl(NodeSpec member, Setting setting, String standard) {
        List<String> own = ownUrls(member, setting);
        return own.isEmpty() || own.contains(standard) ? standard : own.getFirst();
    }

    private static List<String> ownUrls(NodeSpec member, Setting setting) {
        return new NodeSettings(member.overrides().options()).list(setting);
    }

    /** The value of {@code --initial-cluster}, which has all members. */
    public String initialCluster() {
        return spec.members().stream().map(this::initialEntry).collect(Collectors.joining(","));
    }

    private String initialEntry(NodeSpec member) {
        List<String> own = ownUrls(member, Setting.INITIAL_ADVERTISE_PEER_URLS);
        if (!own.isEmpty()) {
            return own.stream().map(url -> member.name() + "=" + peerUrl(url)).collect(Collectors.joining(","));
        }
        String host = named(member, advertised().initialCluster());
        return member.name() + "=" + peerUrl(url(spec.tls().peers().scheme(), host, ports().peer()));
    }

    /** Members that share a machine have the same ports, so each listens on its own address alone. */
    private List<String> hosts(NodeSpec member, Reach reach) {
        if (!spec.service().onHosts()) {
            return List.of(member.address());
        }
        List<String> hosts = new ArrayList<>();
        hosts.add(host(member, reach));
        if (listening().loopback() && reach == Reach.ADDRESS) {
            hosts.add(LOOPBACK);
        }
        return hosts;
    }

    private String host(NodeSpec member, Reach reach) {
        return reach == Reach.EVERYWHERE && spec.service().onHosts() ? EVERYWHERE : member.address();
    }

    /** Members that share a machine have no DNS names, so their URLs always have the address. */
    private String named(NodeSpec member, By by) {
        return by == By.NAME && spec.service().onHosts() ? member.dnsName() : member.address();
    }

    private static String urls(String scheme, List<String> hosts, int port) {
        return hosts.stream().distinct().map(host -> url(scheme, host, port)).collect(Collectors.joining(","));
    }

    private static String url(String scheme, String host, int port) {
        String bracketed = host.indexOf(':') >= 0 ? "[" + host + "]" : host;
        return scheme + "://" + bracketed + ":" + port;
    }

    private Ports ports() {
        return spec.configuration().ports();
    }

    private Listening listening() {
        return spec.configuration().listening();
    }

    private ConfigurationSpec.Advertising advertised() {
        return spec.configuration().advertising();
    }
}
