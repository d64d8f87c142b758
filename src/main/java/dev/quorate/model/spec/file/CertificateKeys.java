package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.CertificatesSpec.Authority;
import dev.quorate.model.spec.CertificatesSpec.Names;
import dev.quorate.model.spec.CertificatesSpec.Role;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section {@code certificates}. What all roles share is written once, below {@code all}. */
final class CertificateKeys {

    private static final String EVERY_ROLE = "all";

    private static final FileKey<CertificatesSpec, IssueMode> MODE = applied(
                    "mode", WordFormat.choice(IssueMode.class), CertificatesSpec::mode)
            .remark("or combined, shared-names, cluster-server, shared-pair, one-for-all");
    private static final FileKey<CertificatesSpec, Path> DIRECTORY = applied(
                    "directory", Words.ABSOLUTE_PATH, CertificatesSpec::directory)
            .remark("on each host");
    private static final FileKey<CertificatesSpec, String> SHARED_NAME = applied(
                    "shared-name", Words.TEXT, CertificatesSpec::sharedName)
            .remark("name of the files that all members share");
    private static final FileKey<CertificatesSpec, List<String>> CLIENTS =
            applied("clients", Words.TEXT.list(), CertificatesSpec::clients);
    private static final FileKey<CertificatesSpec, List<String>> EXTRA_NAMES = applied(
                    "extra-names",
                    AlternativeNames.LIST,
                    (CertificatesSpec spec) -> spec.names().extra())
            .example("[etcd.example.com]")
            .remark("such as the name of a load balancer");
    private static final FileKey<CertificatesSpec, List<String>> LOOPBACK_NAMES = applied(
            "loopback-names", AlternativeNames.LIST, spec -> spec.names().loopback());
    private static final FileKey<CertificatesSpec, Authority> AUTHORITY = applied(
                    "authority", AuthorityKeys.ALL.block(), CertificatesSpec::authority)
            .always();
    private static final FileKey<CertificatesSpec, Optional<Authority>> PEER_AUTHORITY = applied(
                    "peer-authority", AuthorityKeys.ALL.optional(Authority.OF_PEERS), CertificatesSpec::peerAuthority)
            .onlyIfSet();
    private static final FileKey<CertificatesSpec, Role> COMMON = role(EVERY_ROLE, CertificateProfile.SERVER)
            .writtenAs(spec -> block(common(spec)))
            .example("{key: ec-p256, validity: 365d}")
            .remark("defaults for all roles: key, validity, subject, file …");

    /** In the order of the profiles. */
    private static final List<FileKey<CertificatesSpec, Role>> ROLES = Stream.of(CertificateProfile.values())
            .map(profile -> role(profile.word(), profile)
                    .writtenAs(spec -> block(own(spec, profile)))
                    .onlyIfSet())
            .toList();

    static final SectionKeys<CertificatesSpec> ALL = new SectionKeys<>(
            CertificateKeys::certificates,
            Stream.<FileKey<CertificatesSpec, ?>>concat(
                            Stream.of(
                                    MODE,
                                    DIRECTORY,
                                    SHARED_NAME,
                                    CLIENTS,
                                    EXTRA_NAMES,
                                    LOOPBACK_NAMES,
                                    AUTHORITY,
                                    PEER_AUTHORITY,
                                    COMMON),
                            ROLES.stream())
                    .toList());

    private CertificateKeys() {}

    /** The section {@code name}, which overrides the common one. */
    private static FileKey<CertificatesSpec, Role> role(String name, CertificateProfile profile) {
        SectionKeys<Role> keys = RoleKeys.of(profile);
        KeyFormat<Role> format = KeyFormat.of(
                (values, key, base) -> keys.readBelow(values, key, keys.readBelow(values, EVERY_ROLE, base)),
                (_, _) -> "",
                keys);
        return applied(name, format, spec -> spec.role(profile));
    }

    private static CertificatesSpec certificates(SectionValues<CertificatesSpec> values) {
        Map<CertificateProfile, Role> roles = new EnumMap<>(CertificateProfile.class);
        Iterator<FileKey<CertificatesSpec, Role>> keys = ROLES.iterator();
        for (CertificateProfile profile : CertificateProfile.values()) {
            Role role = values.get(keys.next());
            if (Profiles.issued(values.get(MODE)).contains(profile) && !role.equals(Role.of(profile))) {
                roles.put(profile, role);
            }
        }
        return new CertificatesSpec(
                values.get(MODE),
                values.get(AUTHORITY),
                values.get(SHARED_NAME),
                new Names(values.get(EXTRA_NAMES), values.get(LOOPBACK_NAMES)),
                values.get(CLIENTS),
                roles,
                values.get(DIRECTORY),
                values.get(PEER_AUTHORITY));
    }

    /** The settings of a role that differ from its default. */
    private static Map<String, String> special(CertificatesSpec spec, CertificateProfile profile) {
        Role role = spec.role(profile);
        Role base = Role.of(profile);
        boolean issued = Profiles.issued(spec.mode()).contains(profile);
        return RoleKeys.of(profile).texts(role, base, key -> issued && key.isSet(role, base));
    }

    private static Map<String, String> common(CertificatesSpec spec) {
        return Profiles.issued(spec.mode()).stream()
                .map(profile -> special(spec, profile))
                .reduce((one, other) -> {
                    one.entrySet().retainAll(other.entrySet());
                    return one;
                })
                .orElseThrow();
    }

    private static Map<String, String> own(CertificatesSpec spec, CertificateProfile profile) {
        Map<String, String> own = special(spec, profile);
        own.keySet().removeAll(common(spec).keySet());
        return own;
    }

    private static String block(Map<String, String> texts) {
        return texts.isEmpty()
                ? ""
                : KeyFormat.indented(texts.entrySet().stream()
                        .map(text -> FileKey.line(text.getKey(), text.getValue()))
                        .collect(Collectors.joining("\n")));
    }
}
