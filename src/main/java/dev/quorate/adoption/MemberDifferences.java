package dev.quorate.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.MemberCertificate;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.CertificatesSpec.Role;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.PortSettings;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Completes a cluster specification that was derived from the first member, so that it describes every host. What all members
 * have in common stays in the shared sections; the rest becomes {@link MemberOverrides}.
 *
 * @param members in the order of the specification's members
 */
record MemberDifferences(List<FoundMember> members) {
    ClusterSpec addTo(ClusterSpec derived) {
        ClusterSpec shared = derived.withConfiguration(derived.configuration().withOptions(commonOptions(derived)))
                .withCertificates(commonRoles(derived));
        List<NodeSpec> described = IntStream.range(0, members.size())
                .mapToObj(index -> describe(shared, shared.members().get(index), members.get(index)))
                .toList();
        return shared.withMembers(described);
    }

    private Map<Setting, String> commonOptions(ClusterSpec spec) {
        Map<Setting, String> common = new TreeMap<>(spec.configuration().options());
        common.entrySet()
                .removeIf(option -> !members.stream()
                        .allMatch(member ->
                                member.options().get(option.getKey()).equals(Optional.of(option.getValue()))));
        return common;
    }

    /** A file name or subject that fits only some members is not kept as the default, or a new member would get it too. */
    private CertificatesSpec commonRoles(ClusterSpec spec) {
        CertificatesSpec all = spec.certificates();
        if (spec.service().hasPods()) {
            return all;
        }
        Map<CertificateProfile, Role> roles = new EnumMap<>(CertificateProfile.class);
        all.roles().forEach((profile, role) -> roles.put(profile, common(spec, profile, role)));
        return new CertificatesSpec(
                all.mode(),
                all.authority(),
                all.sharedName(),
                all.names(),
                all.clients(),
                roles,
                all.directory(),
                all.peerAuthority());
    }

    private Role common(ClusterSpec spec, CertificateProfile profile, Role role) {
        PortSettings port = profile == CertificateProfile.PEER ? PortSettings.PEERS : PortSettings.CLIENTS;
        boolean sameFiles = true;
        boolean sameSubject = true;
        for (int index = 0; index < members.size(); index++) {
            NodeSpec member = spec.members().get(index);
            FoundMember found = members.get(index);
            NodeSettings derived = new MemberSettings(spec).of(member, State.NEW);
            sameFiles &= Stream.of(port.certificate(), port.key())
                    .allMatch(file -> derived.path(file).equals(found.path(file)));
            sameSubject &= ownSubject(spec, member, found, port).isEmpty();
        }
        Role defaults = Role.of(profile);
        Role files = sameFiles ? role : defaults;
        return new Role(
                sameSubject
                        ? role.template()
                        : role.template().withSubject(defaults.template().subject()),
                files.nodeCertificate(),
                files.nodeKey());
    }

    private static NodeSpec describe(ClusterSpec shared, NodeSpec member, FoundMember found) {
        MemberOverrides own = found.isPod()
                ? MemberOverrides.NONE
                : new MemberOverrides(
                        Map.of(),
                        Set.of(),
                        certificate(shared, member, found),
                        files(shared, found),
                        service(shared, found),
                        true);
        NodeSettings actual = found.options();
        Map<Setting, String> options = new TreeMap<>();
        Set<Setting> unset = new TreeSet<>();
        for (Setting option :
                OptionComparison.of(shared).differences(actual, new MemberSettings(shared).of(member, State.NEW))) {
            // The paths and URLs of a pod are kubeadm's, and a node that differs in them needs a repair.
            if (!option.equals(Setting.FORCE_NEW_CLUSTER) && (!found.isPod() || FoundConfiguration.isOption(option))) {
                OptionComparison.of(shared)
                        .translated(actual)
                        .get(option)
                        .ifPresentOrElse(value -> options.put(option, value), () -> unset.add(option));
            }
        }
        return member.withOverrides(own.withOptions(options, unset));
    }

    private static MemberCertificate certificate(ClusterSpec spec, NodeSpec member, FoundMember found) {
        Optional<KeyType> key = Stream.of(PortSettings.CLIENTS, PortSettings.PEERS)
                .flatMap(port -> request(spec, member, port).stream()
                        .flatMap(request -> found
                                .certificate(port.certificate())
                                .flatMap(certificate -> KeyType.named(certificate.keyText()))
                                .filter(type -> !type.equals(request.keyType()))
                                .stream()))
                .findFirst();
        return new MemberCertificate(
                ownSubject(spec, member, found, PortSettings.CLIENTS),
                ownSubject(spec, member, found, PortSettings.PEERS),
                key);
    }

    /** The subject of the member's certificate for {@code port}, if {@code spec} would give it another one. */
    private static Optional<Subject> ownSubject(
            ClusterSpec spec, NodeSpec member, FoundMember found, PortSettings port) {
        return request(spec, member, port)
                .flatMap(request -> found.certificate(port.certificate())
                        .map(Certificate::subject)
                        .filter(subject -> !subject.equals(request.subject()) && !subject.equals(Subject.EMPTY)));
    }

    /** The member's own certificate for {@code port}. One for both ports counts as that of the client port. */
    static Optional<CertificateRequest> request(ClusterSpec spec, NodeSpec member, PortSettings port) {
        return new ClusterCertificates(spec)
                .plan().requests().stream()
                        .filter(request -> request.special().member().equals(Optional.of(member.name())))
                        .filter(request ->
                                (request.profile() == CertificateProfile.PEER) == port.equals(PortSettings.PEERS))
                        .findFirst();
    }

    private static MemberOverrides.Files files(ClusterSpec shared, FoundMember found) {
        ConfigurationSpec defaults = shared.configuration();
        ConfigurationSpec own = new FoundConfiguration(List.of(found)).spec();
        boolean sameForm = own.form() == defaults.form();
        return new MemberOverrides.Files(
                sameForm ? Optional.empty() : Optional.of(own.form()),
                Optional.of(own.file())
                        .filter(file -> !file.equals(
                                sameForm ? defaults.file() : own.form().defaultFile())),
                found.unit()
                        .program()
                        .map(Path::getParent)
                        .filter(directory -> !directory.equals(shared.etcd().directory())));
    }

    private static Optional<ServiceSpec> service(ClusterSpec shared, FoundMember found) {
        return Optional.of(new FoundService(found.unit(), found.host()).spec())
                .filter(own -> !own.equals(shared.service()));
    }
}
