package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;
import static dev.quorate.model.spec.file.FileKey.local;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest.Special;
import dev.quorate.adapter.x509.CertificateTemplate;
import dev.quorate.adapter.x509.Distribution;
import dev.quorate.adapter.x509.ExtendedKeyUsage;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.KeyUsage;
import dev.quorate.adapter.x509.SignatureDigest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.adapter.x509.Usages;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.CertificatesSpec.Role;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sections of the roles below {@code certificates}. */
final class RoleKeys {

    static final WordFormat<Subject> SUBJECTS =
            new WordFormat<>(Words.lenient(Subject::parse), "use the form /C=CA/O=etcd/CN={member}", RoleKeys::text);
    static final WordFormat<KeyType> KEY_TYPES = WordFormat.of(KeyType::named, "use one of: " + KeyType.words());
    static final WordFormat<Optional<SignatureDigest>> DIGESTS =
            WordFormat.choice(SignatureDigest.class).optional();

    private static final FileKey<Role, KeyType> KEY =
            applied("key", KEY_TYPES, role -> role.template().keyType());
    private static final FileKey<Role, KeyEncoding> ENCODING = applied(
            "encoding",
            WordFormat.choice(KeyEncoding.class),
            role -> role.template().keyEncoding());
    private static final FileKey<Role, Duration> VALIDITY =
            applied("validity", Words.PERIOD, role -> role.template().validity());
    private static final FileKey<Role, Subject> SUBJECT =
            applied("subject", SUBJECTS, role -> role.template().subject());
    private static final FileKey<Role, String> FILE =
            local("file", Words.TEXT, role -> role.template().certificateFile());
    private static final FileKey<Role, String> KEY_FILE =
            local("key-file", Words.TEXT, role -> role.template().keyFile());
    private static final FileKey<Role, String> NODE_FILE = applied("node-file", Words.NODE_FILE, Role::nodeCertificate);
    private static final FileKey<Role, String> NODE_KEY_FILE = applied("node-key-file", Words.NODE_FILE, Role::nodeKey);
    private static final FileKey<Role, List<KeyUsage>> USAGES = applied(
            "key-usages",
            WordFormat.choice(KeyUsage.class, KeyUsage::word, String::equalsIgnoreCase)
                    .list(),
            role -> List.copyOf(special(role).usages().map(Usages::key).orElse(Set.of())));
    private static final FileKey<Role, List<ExtendedKeyUsage>> EXTENDED_USAGES = applied(
            "extended-key-usages",
            WordFormat.choice(ExtendedKeyUsage.class, ExtendedKeyUsage::word, String::equalsIgnoreCase)
                    .list(),
            role -> List.copyOf(special(role).usages().map(Usages::extended).orElse(Set.of())));
    private static final FileKey<Role, Optional<SignatureDigest>> DIGEST =
            applied("digest", DIGESTS, role -> special(role).digest());
    private static final FileKey<Role, List<String>> CRL = applied(
            "crl-urls", Words.TEXT.list(), role -> special(role).distribution().revocationLists());
    private static final FileKey<Role, List<String>> ISSUER = applied(
            "issuer-urls",
            Words.TEXT.list(),
            role -> special(role).distribution().issuers());
    private static final FileKey<Role, List<String>> OCSP = applied(
            "ocsp-urls", Words.TEXT.list(), role -> special(role).distribution().responders());

    private RoleKeys() {}

    static SectionKeys<Role> of(CertificateProfile profile) {
        return new SectionKeys<>(
                values -> role(values, profile),
                List.of(
                        KEY,
                        ENCODING,
                        VALIDITY,
                        SUBJECT,
                        FILE,
                        KEY_FILE,
                        NODE_FILE,
                        NODE_KEY_FILE,
                        USAGES,
                        EXTENDED_USAGES,
                        DIGEST,
                        CRL,
                        ISSUER,
                        OCSP));
    }

    private static Special special(Role role) {
        return role.template().special();
    }

    private static Role role(SectionValues<Role> values, CertificateProfile profile) {
        if (values.section().has(ENCODING.name()) && !values.get(ENCODING).fits(values.get(KEY))) {
            values.section()
                    .fault(
                            ENCODING.name(),
                            "the encoding " + values.get(ENCODING).word() + " does not support keys of type "
                                    + values.get(KEY),
                            "use pkcs1 for RSA keys, sec1 for EC keys, or pkcs8 for any key");
        }
        checkFiles(values);
        var special = new Special(
                usages(values, profile),
                new Distribution(values.get(CRL), values.get(ISSUER), values.get(OCSP)),
                values.get(DIGEST),
                Optional.empty());
        return new Role(
                new CertificateTemplate(
                        values.get(SUBJECT),
                        values.get(KEY),
                        values.get(ENCODING),
                        values.get(VALIDITY),
                        values.get(FILE),
                        values.get(KEY_FILE),
                        special),
                values.get(NODE_FILE),
                values.get(NODE_KEY_FILE));
    }

    private static Optional<Usages> usages(SectionValues<Role> values, CertificateProfile profile) {
        Set<KeyUsage> key = new LinkedHashSet<>(values.get(USAGES));
        Set<ExtendedKeyUsage> extended = new LinkedHashSet<>(values.get(EXTENDED_USAGES));
        if (key.isEmpty() && extended.isEmpty()) {
            return Optional.empty();
        }
        Usages usual = profile.usages(values.get(KEY));
        return Optional.of(
                new Usages(key.isEmpty() ? usual.key() : key, extended.isEmpty() ? usual.extended() : extended));
    }

    private static void checkFiles(SectionValues<Role> values) {
        try {
            new FileNames(plain(values.get(FILE)), plain(values.get(KEY_FILE)));
        } catch (OperatorException refused) {
            String hint = Objects.requireNonNullElse(refused.failure().hint(), "choose other names");
            Stream.of(FILE.name(), KEY_FILE.name())
                    .filter(values.section()::has)
                    .findFirst()
                    .ifPresent(
                            key -> values.section().fault(key, refused.failure().what(), hint));
        }
    }

    private static String plain(String template) {
        return template.replace("{name}", "n").replace("{member}", "m").replace("{role}", "r");
    }

    /** In the format of openssl's {@code -subj}. */
    private static String text(Subject subject) {
        return YamlWriter.of(subject.attributes().stream()
                .map(attribute -> "/" + attribute.type() + "="
                        + attribute.value().replace("\\", "\\\\").replace("/", "\\/"))
                .collect(Collectors.joining()));
    }
}
