package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ssh.Sudo;
import dev.quorate.adapter.x509.MemberCertificate;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.container.ContainerDefinition;
import dev.quorate.cluster.container.ContainerInspector;
import dev.quorate.cluster.container.MemberContainer;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ContainerSpec;
import dev.quorate.model.spec.DerivedOptions;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The container of a member, and how it is written in a cluster file. The file has the paths of the host.
 *
 * @param reached the host
 */
record FoundContainer(NodeSpec reached, MemberContainer container, boolean besideNativeEtcd) {

    String name() {
        return container.memberName();
    }

    ContainerName id() {
        return container.definition().id();
    }

    String described() {
        return id().name() + " on " + reached.address();
    }

    boolean isCalled(String name) {
        return id().name().equals(name)
                || id().unit()
                        .filter(List.of(name, name + ".service")::contains)
                        .isPresent();
    }

    EtcdVersion version() throws InterruptedException {
        return container
                .version()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "cannot determine the version of etcd in the container " + described(),
                        "check that '%s --version' runs in the image %s"
                                .formatted(
                                        container.definition().program(),
                                        container.definition().image())));
    }

    /** Whether it was found without becoming root. */
    boolean withoutRoot() {
        return reached.ssh().sudo().equals(Optional.of(Sudo.NONE));
    }

    Optional<StoredIdentity> data() throws InterruptedException {
        Path directory = container.directory(Setting.DATA_DIR).orElseThrow();
        return DataDirectories.on(container.host())
                .identity(directory, container.directory(Setting.WAL_DIR).orElse(directory.resolve("member/wal")));
    }

    /** The peer URLs of {@code initial-cluster} by member name, with its own. */
    Map<String, String> configuredPeers() {
        Map<String, String> peers =
                new TreeMap<>(ServiceStatus.facts(container.settings().list(Setting.INITIAL_CLUSTER).stream()));
        peers.put(name(), peerUrls());
        return peers;
    }

    private String peerUrls() {
        return container.settings().get(Setting.INITIAL_ADVERTISE_PEER_URLS).orElseThrow();
    }

    /** Two projects of Compose on one host can have the same member names and URLs. */
    boolean mayHavePeer(FoundContainer other, Map<String, String> peers) {
        boolean otherProject = reached.equals(other.reached)
                && !container
                        .definition()
                        .traits()
                        .project()
                        .equals(other.container.definition().traits().project());
        return peers.containsKey(other.name()) && !(otherProject && hasInternalPeerUrl());
    }

    private boolean hasInternalPeerUrl() {
        return container.definition().hasAlias(hostOf(peerUrls()))
                || url(Setting.INITIAL_ADVERTISE_PEER_URLS).loopback();
    }

    /** Names that only resolve in the containers' network say nothing about hosts, so such a peer is expected on this one. */
    String hostOfPeer(String urls) {
        return hasInternalPeerUrl() ? reached.address() : hostOf(urls);
    }

    private static String hostOf(String urls) {
        return FoundUrl.parse(urls.split(",", 2)[0]).map(FoundUrl::host).orElse(urls);
    }

    NodeSpec spec(EtcdVersion version) throws InterruptedException {
        return spec(name(), reached.address(), version, UnaryOperator.identity());
    }

    /** A member that was not found, on the assumption that it differs from this one only in its name and its address. */
    NodeSpec guess(String member, String urls, EtcdVersion version) throws InterruptedException {
        Pattern own = Pattern.compile("(?<!\\p{Alnum})(%s|%s|%s)(?!\\p{Alnum})"
                .formatted(Pattern.quote(hostOf(peerUrls())), Pattern.quote(reached.address()), Pattern.quote(name())));
        NodeSpec like = spec(
                member,
                hostOfPeer(urls),
                version,
                text -> own.matcher(text).replaceAll(found -> {
                    String other = found.group().equals(reached.address()) ? hostOfPeer(urls) : hostOf(urls);
                    return Matcher.quoteReplacement(found.group().equals(name()) ? member : other);
                }));
        Map<Setting, String> options = new TreeMap<>(like.overrides().options());
        options.put(Setting.INITIAL_ADVERTISE_PEER_URLS, urls);
        return like.withOverrides(like.overrides().withOptions(options, Set.of()));
    }

    private NodeSpec spec(String member, String address, EtcdVersion version, UnaryOperator<String> edit)
            throws InterruptedException {
        Map<Setting, String> options = settings().options(version);
        options.replaceAll((setting, value) -> {
            boolean path = DerivedOptions.isPath(setting) || setting.equals(Setting.WAL_DIR);
            return edit.apply(
                    path ? container.directory(setting).map(Path::toString).orElse(value) : value);
        });
        var named = new ContainerName(
                id().engine(), edit.apply(id().name()), id().unit().map(edit));
        ServiceSpec service = ServiceSpec.of(new ContainerSpec(named, endpoint().map(edit)), owner());
        return NodeSpec.of(member, address)
                .withSsh(reached.ssh())
                .withOverrides(new MemberOverrides(
                        options,
                        Set.of(),
                        MemberCertificate.DEFAULT,
                        MemberOverrides.Files.DEFAULT,
                        Optional.of(service),
                        true));
    }

    /** A user name means nothing outside of the image, and an entry point may drop privileges, so the data directory tells then. */
    private FileAccess.Owner owner() throws InterruptedException {
        String user = container.definition().traits().user();
        boolean numeric = user.matches("\\d{1,10}(:\\d{1,10})?");
        if (!numeric) {
            Path data = container.directory(Setting.DATA_DIR).orElseThrow().resolve("member");
            String[] found = container
                    .host()
                    .run(ShellCommand.reads("stat", "-c", "%u:%g", "--", data))
                    .text()
                    .strip()
                    .split(":", 2);
            if (found.length == 2) {
                return new FileAccess.Owner(found[0], found[1]);
            }
        }
        String[] inside = (numeric ? user + ":0" : "0:0").split(":", 3);
        ContainerInspector.IdOffset offset = new ContainerInspector(container.host()).idOffset(container.definition());
        return new FileAccess.Owner(
                String.valueOf(offset.user() + Long.parseLong(inside[0])),
                String.valueOf(offset.group() + Long.parseLong(inside[1])));
    }

    private IsolatedSettings settings() {
        return new IsolatedSettings(container.settings(), "the container " + described());
    }

    private FoundUrl url(Setting setting) {
        return settings().url(setting);
    }

    /** Where other machines reach the client port; empty if only its host does. */
    private Optional<String> endpoint() {
        FoundUrl listening = url(Setting.LISTEN_CLIENT_URLS);
        Optional<FoundUrl> open =
                container.definition().usesHostNetwork() ? Optional.of(listening) : published(listening);
        Optional<String> endpoint = open.filter(url -> !url.loopback()).map(this::withHost);
        if (endpoint.isEmpty() && listening.encrypted()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the container %s uses TLS on a client port that is not published, which is not supported"
                            .formatted(described()),
                    "publish the port, and add the address of the host to the certificate");
        }
        return endpoint;
    }

    private Optional<FoundUrl> published(FoundUrl listening) {
        return container.definition().ports().stream()
                .map(ContainerDefinition.PUBLISHED::matcher)
                .filter(port -> port.matches()
                        && port.group(3).equals(String.valueOf(listening.port().orElse(0))))
                .flatMap(port -> FoundUrl.parse("%s://%s:%s"
                                .formatted(
                                        listening.scheme(),
                                        Objects.requireNonNullElse(port.group(1), "0.0.0.0"),
                                        port.group(2)))
                        .stream())
                .findFirst();
    }

    /** The advertised host is preferred, because the certificate has it. */
    private String withHost(FoundUrl open) {
        FoundUrl advertised = url(Setting.ADVERTISE_CLIENT_URLS);
        boolean usable = !advertised.loopback()
                && !advertised.everywhere()
                && !container.definition().hasAlias(advertised.host())
                && (advertised.isAddress() || open.encrypted());
        String own = open.everywhere() ? reached.address() : open.host();
        if (own.equals("127.0.0.1")
                && open.encrypted()
                && !withoutRoot()
                && !container.hasCertificateFor(own)
                && container.hasCertificateFor("localhost")) {
            own = "localhost";
        }
        String host = usable ? advertised.host() : own;
        return "%s://%s:%d"
                .formatted(
                        open.scheme(),
                        host.contains(":") ? "[" + host + "]" : host,
                        open.port().orElse(2379));
    }

    ConfigurationSpec configuration() {
        return settings().configuration(ConfigurationSpec.DEFAULT.ports());
    }
}
