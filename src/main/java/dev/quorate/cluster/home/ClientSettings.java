package dev.quorate.cluster.home;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.base.environment.OwnAddresses;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsMode;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How an operator's client connects to a cluster: by the members' public names if they have any, with the first client
 * certificate.
 */
public final class ClientSettings {

    private ClientSettings() {}

    /**
     * Uses the certificates kept on this machine. If they were issued elsewhere, uses the connection
     * that was saved when this machine adopted or joined the cluster.
     *
     * @throws OperatorException if no certificate of the cluster authenticates clients, or no connection to an adopted
     *     cluster was saved
     */
    public static EtcdSettings of(
            ClusterSpec spec, ClusterDirectory clusterDirectory, PkiStore store, SavedConnection wayIn) {
        return withLogin(spec, clusterDirectory, store, wayIn).withCluster(Optional.of(spec.name()));
    }

    private static EtcdSettings withLogin(
            ClusterSpec spec, ClusterDirectory clusterDirectory, PkiStore store, SavedConnection wayIn) {
        if (spec.service().route().isPresent()) {
            return throughRoute(spec, wayIn.to(spec.name()));
        }
        if (!spec.tls().connection().needsCertificate()) {
            return withoutCertificates(spec, clusterDirectory.isAdopted() ? wayIn.to(spec.name()) : Optional.empty());
        }
        Optional<FileNames> client = client(spec);
        boolean here = client.filter(files -> Files.exists(store.directory().resolve(files.certificate())))
                .isPresent();
        if (clusterDirectory.isAdopted() && !here && !new AppliedJournal(clusterDirectory).isWithoutCertificates()) {
            return wayIn.to(spec.name())
                    .filter(saved -> !Files.exists(clusterDirectory.memberAuthority())
                            || saved.tls()
                                    .caCertificate()
                                    .filter(Files::notExists)
                                    .isEmpty())
                    .map(saved -> withMembers(saved, spec))
                    .orElseGet(() -> ofColleague(spec, clusterDirectory, wayIn));
        }
        if (!here && clusterDirectory.hasCertificatesOfColleague()) {
            return ofColleague(spec, clusterDirectory, wayIn);
        }
        EtcdSettings own =
                of(spec, authority(spec, store), store.directory(), client.orElseThrow(() -> nobodyIsLetIn(spec)));
        Optional<EtcdSettings.Identity> user = clusterDirectory.isAdopted()
                ? wayIn.to(spec.name()).flatMap(EtcdSettings::credentials)
                : Optional.empty();
        return new EtcdSettings(own.endpoints(), own.tls(), user, own.timeouts(), own.keepAlive());
    }

    /** A connection that was saved before a switch to TLS has no files, so the copies from a member's host serve then. */
    private static EtcdSettings ofColleague(ClusterSpec spec, ClusterDirectory directory, SavedConnection wayIn) {
        Optional<EtcdSettings> saved = wayIn.to(spec.name());
        boolean hasFiles = saved.flatMap(settings -> settings.tls().caCertificate())
                .filter(file -> Files.exists(file) && !ScratchCopy.replaces(directory, file))
                .isPresent();
        EtcdSettings.Tls tls = hasFiles || !Files.exists(directory.memberAuthority())
                ? wayIn.require(spec.name()).tls()
                : new EtcdSettings.Tls(
                        Optional.of(directory.memberAuthority()),
                        Optional.of(directory.memberCertificate()).filter(Files::exists),
                        Optional.of(directory.memberKey()).filter(Files::exists),
                        false);
        return new EtcdSettings(
                endpoints(spec), tls, Optional.empty(), EtcdSettings.Timeouts.DEFAULT, EtcdSettings.KeepAlive.DEFAULT);
    }

    /** The TLS settings of a client that needs no files; empty if it needs some. */
    public static Optional<EtcdSettings.Tls> withoutFiles(ClusterSpec spec) {
        TlsMode mode = spec.tls().connection();
        return mode.needsCertificate()
                ? Optional.empty()
                : Optional.of(new EtcdSettings.Tls(
                        Optional.empty(), Optional.empty(), Optional.empty(), mode == TlsMode.AUTO));
    }

    /** The endpoints at which this machine reaches the members. */
    public static List<Endpoint> endpoints(ClusterSpec spec) {
        return spec.members().stream().map(member -> endpoint(spec, member)).toList();
    }

    private static EtcdSettings withoutCertificates(ClusterSpec spec, Optional<EtcdSettings> saved) {
        return new EtcdSettings(
                endpoints(spec),
                withoutFiles(spec).orElseThrow(),
                saved.flatMap(EtcdSettings::credentials),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
    }

    /** The files that the operator has not specified come with the route. */
    public static EtcdSettings throughRoute(ClusterSpec spec, Optional<EtcdSettings> saved) {
        return new EtcdSettings(
                        endpoints(spec),
                        withoutFiles(spec)
                                .or(() -> saved.map(EtcdSettings::tls))
                                .orElse(EtcdSettings.Tls.NONE),
                        saved.flatMap(EtcdSettings::credentials),
                        EtcdSettings.Timeouts.DEFAULT,
                        EtcdSettings.KeepAlive.DEFAULT)
                .withRoute(spec.service().route());
    }

    /** The saved endpoints, and those of members that have other addresses or ports by now. */
    private static EtcdSettings withMembers(EtcdSettings saved, ClusterSpec spec) {
        Map<String, Endpoint> endpoints = new LinkedHashMap<>();
        saved.endpoints().forEach(endpoint -> endpoints.put(endpoint.authority(), endpoint));
        spec.members().stream()
                .map(member -> endpoint(spec, member))
                .forEach(endpoint -> endpoints.putIfAbsent(endpoint.authority(), endpoint));
        return saved.withEndpoints(List.copyOf(endpoints.values()));
    }

    private static OperatorException nobodyIsLetIn(ClusterSpec spec) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                ("%s has no certificate that a client can use: neither the certificates in"
                                + " certificates.clients nor those of the members allow clientAuth")
                        .formatted(spec.name()),
                "add \"clients: [client]\" to certificates in the cluster file");
    }

    /** The certificate of the CA that clients trust. See {@link ClusterAuthority#file}. */
    public static Path authority(ClusterSpec spec, PkiStore store) {
        return ClusterAuthority.ofClients(spec).file(store);
    }

    private static EtcdSettings of(ClusterSpec spec, Path authority, Path pki, FileNames client) {
        EtcdSettings.Tls tls = new EtcdSettings.Tls(
                Optional.of(authority),
                Optional.of(pki.resolve(client.certificate())),
                Optional.of(pki.resolve(client.key())),
                false);
        return new EtcdSettings(
                endpoints(spec), tls, Optional.empty(), EtcdSettings.Timeouts.DEFAULT, EtcdSettings.KeepAlive.DEFAULT);
    }

    /**
     * The first client certificate, else a member's certificate that allows client authentication: members require one.
     */
    private static Optional<FileNames> client(ClusterSpec spec) {
        return ClusterAuthority.ofClients(spec).requests().stream()
                .filter(request -> request.usages().authenticatesClients())
                .min(Comparator.comparing(request -> request.profile() != CertificateProfile.CLIENT))
                .map(CertificateRequest::files);
    }

    /**
     * The endpoint with the member's address, by the endpoint with its public name. From this machine, only the address
     * may be reachable.
     */
    public static Map<Endpoint, Endpoint> alternatives(ClusterSpec spec) {
        Map<Endpoint, Endpoint> alternatives = new LinkedHashMap<>();
        for (NodeSpec member : spec.members()) {
            if (!member.publicNames().isEmpty()) {
                alternatives.put(endpoint(spec, member), endpoint(spec, member.address()));
            }
        }
        return alternatives;
    }

    public static Endpoint endpoint(ClusterSpec spec, NodeSpec member) {
        return MemberRuntime.of(spec).isolation().endpoint(spec, member);
    }

    /** The endpoint of a member that listens at the addresses of its host. */
    public static Endpoint ofHost(ClusterSpec spec, NodeSpec member) {
        Endpoint advertised = new Endpoint(new MemberUrls(spec).forClients(member));
        if (member.publicNames().isEmpty() && leadsTo(member, advertised.host())) {
            return advertised;
        }
        String host = member.publicNames().isEmpty()
                ? member.address()
                : member.publicNames().getFirst();
        return endpoint(spec, host);
    }

    private static Endpoint endpoint(ClusterSpec spec, String host) {
        return new Endpoint("%s://%s:%d"
                .formatted(
                        spec.tls().connection().scheme(),
                        host.contains(":") ? "[" + host + "]" : host,
                        spec.configuration().ports().client()));
    }

    /**
     * Whether {@code host} means {@code member} on this machine too. If not, the address is used, which the certificates contain too.
     * A member on another machine may advertise {@code localhost}, which is etcd's default. If it listens nowhere else, a tunnel leads from its address to there.
     */
    private static boolean leadsTo(NodeSpec member, String host) {
        Optional<InetAddress> advertised = resolve(host);
        if (advertised.filter(ClientSettings::meansOwnMachine).isEmpty()) {
            return advertised.isPresent();
        }
        return resolve(member.address()).map(OwnAddresses::include).orElse(true);
    }

    private static boolean meansOwnMachine(InetAddress address) {
        return address.isLoopbackAddress() || address.isAnyLocalAddress();
    }

    private static Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }
}
