package dev.quorate.model.spec;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.CertificateTemplate;
import dev.quorate.adapter.x509.MemberNames;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiPlan;
import dev.quorate.model.spec.CertificatesSpec.Role;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Which certificates a cluster needs, and where they go. */
public record ClusterCertificates(ClusterSpec spec) {

    private static final Set<CertificateProfile> SERVER =
            Set.of(CertificateProfile.SERVER, CertificateProfile.COMBINED);
    private static final Set<CertificateProfile> PEER = Set.of(CertificateProfile.PEER, CertificateProfile.COMBINED);

    /** A certificate and its key on a host. */
    public record Pair(Path certificate, Path key) {}

    /** @throws OperatorException if the members use no certificates */
    public void requireUsed() {
        if (!spec.tls().needsCertificates()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the members of %s do not use certificates from a CA".formatted(spec.name()),
                    "check configuration.tls in the cluster file; to manage another PKI, add --directory to"
                            + " the pki command");
        }
    }

    /** All certificates of the cluster. */
    public PkiPlan plan() {
        CertificatesSpec certificates = spec.certificates();
        return new PkiPlan(
                certificates.mode(),
                certificates.sharedName(),
                spec.members().stream().map(ClusterCertificates::names).toList(),
                alternatives(certificates.names().loopback()),
                alternatives(certificates.names().extra()),
                certificates.clients(),
                templates());
    }

    private static MemberNames names(NodeSpec member) {
        List<String> texts = new ArrayList<>(member.names());
        if (!texts.contains(member.address())) {
            texts.add(member.address());
        }
        MemberNames names = MemberNames.of(member.name(), texts);
        return new MemberNames(
                names.name(),
                names.names(),
                alternatives(member.publicNames()),
                member.overrides().certificate());
    }

    private static List<AlternativeName> alternatives(List<String> texts) {
        return texts.stream().map(AlternativeName::of).toList();
    }

    private Map<CertificateProfile, CertificateTemplate> templates() {
        Map<CertificateProfile, CertificateTemplate> templates = new EnumMap<>(CertificateProfile.class);
        for (CertificateProfile profile : CertificateProfile.values()) {
            templates.put(profile, spec.certificates().role(profile).template());
        }
        return templates;
    }

    /**
     * The certificates and keys for the host of {@code member}: its own and the shared ones. The authority's certificate is not
     * included.
     */
    public List<CertificateFile> filesFor(NodeSpec member) {
        Set<CertificateFile> files = new LinkedHashSet<>();
        for (CertificateRequest request : plan().requests()) {
            if (belongsTo(request, member) && isUsed(request.profile())) {
                for (Pair pair : targets(request, member)) {
                    String stored = directory(request);
                    files.add(new CertificateFile(stored + request.files().certificate(), pair.certificate(), false));
                    files.add(new CertificateFile(stored + request.files().key(), pair.key(), true));
                }
            }
        }
        return List.copyOf(files);
    }

    /** A member can keep separate copies of one certificate for its two ports. */
    private List<Pair> targets(CertificateRequest request, NodeSpec member) {
        return switch (request.profile()) {
            case CLIENT -> List.of(target(request, member));
            case SERVER -> List.of(server(member));
            case PEER -> List.of(peer(member));
            case COMBINED -> served(member);
        };
    }

    /** The file in which {@code member} keeps a second copy of the cluster's only CA, for its peers. */
    public Optional<Path> authorityCopy(NodeSpec member) {
        return member.overrides().path(Setting.PEER_TRUSTED_CA_FILE).filter(file -> !file.equals(peerAuthority()));
    }

    /** The paths of all certificates and keys on the host of {@code member}, those of the CAs first. */
    public List<Path> targets(NodeSpec member) {
        Stream<Path> authorities = ClusterAuthority.of(spec).stream()
                .filter(_ -> spec.tls().needsCertificates())
                .map(ClusterAuthority::nodeFile);
        return Stream.concat(authorities, filesFor(member).stream().map(CertificateFile::target))
                .toList();
    }

    /** The directory of a certificate in the cluster's store, as the start of its name. */
    public String directory(CertificateRequest request) {
        return ClusterAuthority.ofClients(spec).signs(request.profile()) ? "" : ClusterAuthority.PEER_DIRECTORY + "/";
    }

    private boolean isUsed(CertificateProfile profile) {
        return switch (profile) {
            case SERVER, CLIENT -> spec.tls().clients().needsCertificate();
            case PEER -> spec.tls().peers().needsCertificate();
            case COMBINED -> spec.tls().needsCertificates();
        };
    }

    /** The certificates that {@code member} is configured with, that for its peers last. */
    public List<Pair> served(NodeSpec member) {
        List<Pair> pairs = new ArrayList<>();
        if (spec.tls().clients().needsCertificate()) {
            pairs.add(server(member));
        }
        if (spec.tls().peers().needsCertificate()) {
            pairs.add(peer(member));
        }
        return pairs.stream().distinct().toList();
    }

    /** The certificates of the CAs that members are configured with; none if they verify nobody. */
    public List<Path> trusted() {
        return ClusterAuthority.of(spec).stream()
                .filter(ClusterAuthority::isTrusted)
                .map(ClusterAuthority::nodeFile)
                .toList();
    }

    /** A certificate on the host of {@code member} for use as a client; empty if clients need none. A peer certificate always allows that use, unless another CA signed it. */
    public Optional<Pair> forLogin(NodeSpec member) {
        return spec.tls().clients() == TlsMode.MUTUAL
                ? Optional.of(ClusterAuthority.ofClients(spec).served(member).getLast())
                : Optional.empty();
    }

    /** The flags with which etcdctl on the host of {@code member} connects to it. Without mutual TLS the host may have no CA, so it trusts the member's certificate itself. */
    public List<String> etcdctlFlags(NodeSpec member) {
        String url = new MemberUrls(spec).localClients(member);
        String endpoint = "--endpoints=" + url;
        // In the middle of a change to TLS, the members differ.
        if (!new Endpoint(url).secure()) {
            return List.of(endpoint);
        }
        return switch (spec.tls().clients()) {
            case NONE -> withOwnCertificate(endpoint, member.overrides());
            case AUTO -> List.of(endpoint, "--insecure-skip-tls-verify");
            case SERVER_ONLY -> List.of(endpoint, "--cacert=" + server(member).certificate());
            case MUTUAL -> {
                Pair own = forLogin(member).orElseThrow();
                yield List.of(
                        endpoint,
                        "--cacert=" + new ClusterCertificates(spec.on(member)).authority(),
                        "--cert=" + own.certificate(),
                        "--key=" + own.key());
            }
        };
    }

    private static List<String> withOwnCertificate(String endpoint, MemberOverrides own) {
        List<String> flags = new ArrayList<>(List.of(endpoint));
        own.path(Setting.CERT_FILE).ifPresent(file -> flags.add("--cacert=" + file));
        if (own.path(Setting.TRUSTED_CA_FILE).isPresent()) {
            own.path(Setting.CERT_FILE).ifPresent(file -> flags.add("--cert=" + file));
            own.path(Setting.KEY_FILE).ifPresent(file -> flags.add("--key=" + file));
        }
        return flags;
    }

    private boolean belongsTo(CertificateRequest request, NodeSpec member) {
        if (request.profile() == CertificateProfile.CLIENT) {
            return spec.profile()
                    .filter(profile -> profile.client().equals(request.name()))
                    .isPresent();
        }
        return request.special().member().map(member.name()::equals).orElse(true);
    }

    /** The path of the authority's certificate on a host. */
    public Path authority() {
        return onHost(spec.certificates().authority().nodeFile());
    }

    /** Like {@link #authority}, of the CA that signs peer certificates. */
    public Path peerAuthority() {
        return ClusterAuthority.ofPeers(spec).nodeFile();
    }

    /** The certificate and key that {@code member} uses for clients. */
    public Pair server(NodeSpec member) {
        return pair(plan().requests(), member, SERVER, PortSettings.CLIENTS);
    }

    /** The certificate and key that {@code member} uses for its peers. */
    public Pair peer(NodeSpec member) {
        return pair(plan().requests(), member, PEER, PortSettings.PEERS);
    }

    /** What is issued for {@link #peer}. */
    public CertificateRequest peerRequest(NodeSpec member) {
        return request(plan().requests(), member, PEER);
    }

    private CertificateRequest request(
            List<CertificateRequest> requests, NodeSpec member, Set<CertificateProfile> profiles) {
        return requests.stream()
                .filter(request -> profiles.contains(request.profile()) && belongsTo(request, member))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no certificate for " + member.name()));
    }

    /** The certificate of the client called {@code name} on the host of {@code member}. */
    public Pair client(NodeSpec member, String name) {
        return plan().requests().stream()
                .filter(request -> request.profile() == CertificateProfile.CLIENT)
                .filter(request -> request.name().equals(name))
                .map(request -> target(request, member))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no client certificate " + name));
    }

    private Pair pair(
            List<CertificateRequest> requests, NodeSpec member, Set<CertificateProfile> profiles, PortSettings port) {
        Pair standard = target(request(requests, member, profiles), member);
        MemberOverrides own = member.overrides();
        return new Pair(
                own.path(port.certificate()).orElse(standard.certificate()),
                own.path(port.key()).orElse(standard.key()));
    }

    private Pair target(CertificateRequest request, NodeSpec member) {
        Role role = spec.certificates().role(request.profile());
        return new Pair(
                onHost(fill(role.nodeCertificate(), request, member)), onHost(fill(role.nodeKey(), request, member)));
    }

    private static String fill(String text, CertificateRequest request, NodeSpec member) {
        return text.replace("{name}", request.name())
                .replace("{member}", member.name())
                .replace("{role}", request.profile().word());
    }

    private Path onHost(String file) {
        return spec.certificates().directory().resolve(file);
    }

    /** {@code settings} with the certificates of {@code member}. */
    NodeSettings applyTo(NodeSettings settings, NodeSpec member) {
        List<CertificateRequest> requests = plan().requests();
        Pair server = pair(requests, member, SERVER, PortSettings.CLIENTS);
        Pair peer = pair(requests, member, PEER, PortSettings.PEERS);
        NodeSettings forClients =
                PortSettings.CLIENTS.applyTo(settings, spec.tls().clients(), server, authority());
        return PortSettings.PEERS.applyTo(forClients, spec.tls().peers(), peer, peerAuthority());
    }
}
