package dev.quorate.adoption;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateTemplate;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.CertificatesSpec.Authority;
import dev.quorate.model.spec.CertificatesSpec.Names;
import dev.quorate.model.spec.CertificatesSpec.Role;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The certificates of the members, and the specification that would produce them. */
record FoundCertificates(List<FoundMember> members) {

    private static final Set<String> LOOPBACK = Set.of("localhost", "*.localhost", "127.0.0.1", "::1");

    private FoundMember first() {
        return members.getFirst();
    }

    CertificatesSpec spec() {
        CertificatesSpec base = CertificatesSpec.DEFAULT;
        if (!first().clientTls().needsCertificate() && !first().peerTls().needsCertificate()) {
            return base;
        }
        Path directory = first().path(Setting.CERT_FILE)
                .or(() -> first().path(Setting.PEER_CERT_FILE))
                .map(Path::getParent)
                .orElse(base.directory());
        IssueMode mode = mode();
        return new CertificatesSpec(
                mode,
                authority(directory),
                base.sharedName(),
                new Names(extra(), loopback()),
                base.clients(),
                roles(mode, directory),
                directory,
                peerAuthority(mode, directory));
    }

    private IssueMode mode() {
        boolean same = members.stream()
                .allMatch(member -> member.path(Setting.CERT_FILE).equals(member.path(Setting.PEER_CERT_FILE))
                        || isSame(member.certificate(Setting.CERT_FILE), member.certificate(Setting.PEER_CERT_FILE)));
        boolean sharedServer = isShared(Setting.CERT_FILE);
        if (same) {
            return sharedServer ? IssueMode.ONE_FOR_ALL : namesOfAll() ? IssueMode.SHARED_NAMES : IssueMode.COMBINED;
        }
        if (sharedServer) {
            return isShared(Setting.PEER_CERT_FILE) ? IssueMode.SHARED_PAIR : IssueMode.CLUSTER_SERVER;
        }
        return IssueMode.PER_MEMBER;
    }

    private static boolean isSame(Optional<Certificate> left, Optional<Certificate> right) {
        return left.isPresent() && left.equals(right);
    }

    private boolean isShared(Setting setting) {
        Optional<Certificate> certificate = first().certificate(setting);
        return members.size() > 1
                && members.stream().allMatch(member -> isSame(certificate, member.certificate(setting)));
    }

    /** Whether the first member's certificate has an address or name of every member. */
    private boolean namesOfAll() {
        Set<String> names = names(first());
        return members.size() > 1
                && members.stream()
                        .map(FoundMember::member)
                        .allMatch(member -> names.contains(member.address())
                                || member.names().stream().anyMatch(names::contains));
    }

    private static Set<String> names(FoundMember member) {
        return names(member, Setting.CERT_FILE);
    }

    private static Set<String> names(FoundMember member, Setting setting) {
        Set<String> names = new LinkedHashSet<>();
        member.certificate(setting)
                .ifPresent(certificate -> certificate.names().forEach(name -> names.add(name.value())));
        return names;
    }

    private List<String> loopback() {
        List<String> found = names(first()).stream().filter(LOOPBACK::contains).toList();
        return names(first()).isEmpty() ? Names.DEFAULT.loopback() : found;
    }

    /** Names that every member's certificate has and that do not belong to a member. */
    private List<String> extra() {
        Set<String> common = new LinkedHashSet<>(names(first()));
        members.forEach(member -> common.retainAll(names(member)));
        common.removeAll(LOOPBACK);
        members.forEach(member -> common.removeAll(ownNames(member.member())));
        common.removeIf(name -> members.stream().anyMatch(member -> isOf(member, name)));
        return List.copyOf(common);
    }

    /** Whether {@code name} is the member's name in some domain: {@code etcd1.example.com} for etcd1. */
    private static boolean isOf(FoundMember member, String name) {
        return name.startsWith(member.member().name() + ".");
    }

    private static Set<String> ownNames(NodeSpec member) {
        Set<String> own = new LinkedHashSet<>(member.names());
        own.add(member.name());
        own.add(member.address());
        return own;
    }

    /** The members with the names that only their own certificates have. */
    List<NodeSpec> named() {
        Set<String> extra = Set.copyOf(extra());
        List<NodeSpec> named = new ArrayList<>();
        for (FoundMember found : members) {
            Set<String> rest = new LinkedHashSet<>(names(found));
            rest.addAll(names(found, Setting.PEER_CERT_FILE));
            rest.removeAll(LOOPBACK);
            rest.removeAll(extra);
            members.stream().filter(other -> !other.equals(found)).forEach(other -> {
                rest.removeAll(ownNames(other.member()));
                rest.removeIf(name -> isOf(other, name));
            });
            rest.remove(found.member().address());
            named.add(withNames(found.member(), rest));
        }
        return named;
    }

    private static NodeSpec withNames(NodeSpec member, Set<String> names) {
        List<String> own = new ArrayList<>(member.names());
        List<String> publicNames = new ArrayList<>(member.publicNames());
        for (String name : names) {
            boolean address = AlternativeName.of(name).kind() == AlternativeName.Kind.IP;
            List<String> place = address ? publicNames : own;
            if (!place.contains(name)) {
                place.add(name);
            }
        }
        return member.withNames(own).withPublicNames(publicNames);
    }

    private Authority authority(Path directory) {
        Setting trusted = first().path(Setting.TRUSTED_CA_FILE).isPresent()
                ? Setting.TRUSTED_CA_FILE
                : Setting.PEER_TRUSTED_CA_FILE;
        return authority(trusted, Authority.DEFAULT, directory);
    }

    /** Present if the two ports trust different CAs, and each has a certificate of its own. */
    private Optional<Authority> peerAuthority(IssueMode mode, Path directory) {
        Optional<Path> ofClients = first().path(Setting.TRUSTED_CA_FILE);
        Optional<Path> ofPeers = first().path(Setting.PEER_TRUSTED_CA_FILE);
        Optional<CertificateChain> content = first().chain(Setting.TRUSTED_CA_FILE);
        boolean separate = ofClients.isPresent()
                && ofPeers.isPresent()
                && !ofClients.equals(ofPeers)
                && (content.isEmpty() || !content.equals(first().chain(Setting.PEER_TRUSTED_CA_FILE)))
                && first().clientTls().needsCertificate()
                && first().peerTls().needsCertificate()
                && roles(mode, directory).containsKey(CertificateProfile.PEER);
        return separate
                ? Optional.of(authority(Setting.PEER_TRUSTED_CA_FILE, Authority.OF_PEERS, directory))
                : Optional.empty();
    }

    private Authority authority(Setting trusted, Authority base, Path directory) {
        String file =
                first().path(trusted).map(path -> relative(directory, path)).orElse(base.nodeFile());
        AuthorityRequest request =
                first().certificate(trusted).map(FoundCertificates::request).orElse(base.request());
        return new Authority(request, Optional.empty(), file);
    }

    private static AuthorityRequest request(Certificate authority) {
        AuthorityRequest base = Authority.DEFAULT.request();
        return new AuthorityRequest(
                authority.subject(),
                KeyType.named(authority.keyText()).orElse(base.keyType()),
                validity(authority),
                authority.pathLength(),
                authority.names(),
                authority.distribution(),
                Optional.empty());
    }

    /** The validity in whole days: a certificate requested for a year may be valid for a few minutes more. */
    private static Duration validity(Certificate certificate) {
        Duration length = Duration.between(
                certificate.validity().notBefore(), certificate.validity().notAfter());
        return Duration.ofDays(Math.max(1, Math.round(length.toHours() / 24.0)));
    }

    private Map<CertificateProfile, Role> roles(IssueMode mode, Path directory) {
        Map<CertificateProfile, Role> roles = new EnumMap<>(CertificateProfile.class);
        switch (mode) {
            case ONE_FOR_ALL, SHARED_NAMES, COMBINED ->
                roles.put(
                        CertificateProfile.COMBINED,
                        role(CertificateProfile.COMBINED, Setting.CERT_FILE, Setting.KEY_FILE, directory));
            case PER_MEMBER, CLUSTER_SERVER, SHARED_PAIR -> {
                roles.put(
                        CertificateProfile.SERVER,
                        role(CertificateProfile.SERVER, Setting.CERT_FILE, Setting.KEY_FILE, directory));
                roles.put(
                        CertificateProfile.PEER,
                        role(CertificateProfile.PEER, Setting.PEER_CERT_FILE, Setting.PEER_KEY_FILE, directory));
            }
        }
        return roles;
    }

    private Role role(CertificateProfile profile, Setting certificate, Setting key, Path directory) {
        Role base = Role.of(profile);
        String name = first().member().name();
        return new Role(
                first().certificate(certificate)
                        .map(found -> template(found, first().path(key), name))
                        .orElse(base.template()),
                file(first().path(certificate), directory, name).orElse(base.nodeCertificate()),
                file(first().path(key), directory, name).orElse(base.nodeKey()));
    }

    private CertificateTemplate template(Certificate certificate, Optional<Path> key, String member) {
        CertificateTemplate base = CertificateTemplate.DEFAULT;
        return new CertificateTemplate(
                certificate.subject().replacing(value -> value.replace(member, "{member}")),
                KeyType.named(certificate.keyText()).orElse(base.keyType()),
                key.map(first().host().keys()::get).orElse(base.keyEncoding()),
                validity(certificate),
                base.certificateFile(),
                base.keyFile(),
                base.special());
    }

    private static Optional<String> file(Optional<Path> path, Path directory, String member) {
        return path.map(found -> relative(directory, found).replace(member, "{member}"));
    }

    private static String relative(Path directory, Path path) {
        return path.startsWith(directory) ? directory.relativize(path).toString() : path.toString();
    }

    List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        for (FoundMember member : members) {
            remarks.addAll(CertificateRemarks.of(member));
            if (member.certificate(Setting.CERT_FILE).isPresent()) {
                lacking(member, Setting.CERT_FILE, Setting.ADVERTISE_CLIENT_URLS, "clients", remarks);
                lacking(member, Setting.PEER_CERT_FILE, Setting.INITIAL_ADVERTISE_PEER_URLS, "members", remarks);
                uses(member, remarks);
            }
        }
        return remarks;
    }

    /** The names of members whose certificate is not known. */
    List<String> unknown() {
        return members.stream()
                .filter(member -> member.clientTls().needsCertificate()
                        && member.certificate(Setting.CERT_FILE).isEmpty())
                .map(member -> member.member().name())
                .toList();
    }

    /**
     * Adds a remark for each advertised host that the certificate lacks. Certificates issued from the cluster file would have
     * it, so nobody would notice the difference.
     */
    private static void lacking(
            FoundMember member, Setting certificate, Setting urls, String whom, List<String> remarks) {
        List<AlternativeName> names =
                member.certificate(certificate).map(Certificate::names).orElse(List.of());
        for (FoundUrl url : member.urls(urls)) {
            if (!names.isEmpty() && names.stream().noneMatch(name -> HostRules.covers(name, url.host()))) {
                remarks.add(member.member().name() + ": the member advertises " + url.host()
                        + ", but its certificate does not include that address, so " + whom
                        + " that use this address reject the certificate");
            }
        }
    }

    private static void uses(FoundMember member, List<String> remarks) {
        boolean lacks = member.certificate(Setting.CERT_FILE)
                .filter(certificate -> !certificate.usages().authenticatesClients())
                .isPresent();
        if (lacks) {
            remarks.add(member.member().name()
                    + ": the server certificate does not allow clientAuth, so etcd's own gateway and health"
                    + " check fail with \"bad certificate\"");
        }
    }
}
