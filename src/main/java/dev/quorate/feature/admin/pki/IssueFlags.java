package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.ExtendedKeyUsage;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.KeyUsage;
import dev.quorate.adapter.x509.MemberNames;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.feature.admin.pki.PkiValues.ForRole;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.session.passphrase.PassphraseFlags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Flags that describe the certificates to issue. Many can be given for a single role: {@code --days client:90}. */
final class IssueFlags {

    static final Flag<Optional<String>> PROFILE = Flag.optional(
            "profile", PkiValues.PROFILE, "server, peer, client, combined, or a profile of the signing policy");
    static final Flag<Boolean> GATEWAY = Flag.bool(
            "gateway",
            "a client certificate without a common name, for clients of the JSON gateway such as Patroni and APISIX");
    static final Flag<Optional<Path>> POLICY = Flag.optional(
            "policy", PkiValues.FILE, "cfssl ca-config.json that defines the profiles (default: the imported policy)");
    static final Flag<Optional<Path>> FROM = Flag.optional(
            "from", PkiValues.FILE, "a CSR to sign, or a cfssl or openssl request file to read settings from");
    static final Flag<Optional<String>> SECTION = Flag.optional(
            "section", ValueTypes.TEXT.named("section"), "section of the openssl file to read extensions from");
    static final Flag<List<AlternativeName>> NAMES =
            Flag.list("san", PkiValues.NAME, "DNS names and IP addresses to include in the certificate");
    static final Flag<List<AlternativeName>> LOOPBACK = Flag.list(
            "loopback",
            PkiValues.NAME,
            "names that a host uses to connect to itself (default: localhost,127.0.0.1,::1)");
    static final Flag<List<AlternativeName>> EXTRA = Flag.list(
            "extra-san",
            PkiValues.NAME,
            "names to add to every certificate that clients see, such as the name of a load balancer");
    static final Flag<Optional<IssueMode>> MODE =
            Flag.optional("mode", ValueTypes.choice(IssueMode.class), "which certificates each member gets");
    static final Flag<List<MemberNames>> MEMBERS = Flag.repeated(
            "member",
            PkiValues.MEMBER,
            "a member with its names and addresses; put public: before names that only clients use");
    static final Flag<List<String>> CLIENTS = Flag.list(
            "client",
            ValueTypes.TEXT.named("name"),
            "a client certificate to issue; the name can be an etcd user name");
    static final Flag<List<ForRole<Subject>>> SUBJECT = Flag.repeated(
            "subject",
            PkiValues.perRole(PkiValues.SUBJECT),
            "subject, such as /O=etcd/CN={member}; {name}, {member} and {role} are replaced");
    static final Flag<List<ForRole<KeyType>>> KEY_TYPE =
            Flag.repeated("key-type", PkiValues.perRole(PkiValues.KEY_TYPE), "type of the key (default: ec-p256)");
    static final Flag<List<ForRole<KeyEncoding>>> ENCODING = Flag.repeated(
            "key-encoding",
            PkiValues.perRole(ValueTypes.choice(KeyEncoding.class)),
            "encoding of the key (default: pkcs8)");
    static final Flag<List<ForRole<Duration>>> DAYS =
            Flag.repeated("days", PkiValues.perRole(PkiValues.PERIOD), "validity period (default: 365d)");
    static final Flag<List<ForRole<String>>> CERTIFICATE_FILE = Flag.repeated(
            "certificate-file",
            PkiValues.perRole(ValueTypes.TEXT.named("pattern")),
            "name of the certificate file, such as {name}.crt or {member}.pem");
    static final Flag<List<ForRole<String>>> KEY_FILE = Flag.repeated(
            "key-file",
            PkiValues.perRole(ValueTypes.TEXT.named("pattern")),
            "name of the key file, such as {name}.key or {member}-key.pem");
    static final Flag<List<ForRole<KeyUsage>>> KEY_USAGE = Flag.list(
            "key-usage", PkiValues.perRole(PkiValues.KEY_USAGE), "key usages to use instead of the profile's usages");
    static final Flag<List<ForRole<ExtendedKeyUsage>>> EXTENDED_USAGE = Flag.list(
            "extended-key-usage",
            PkiValues.perRole(PkiValues.EXTENDED_USAGE),
            "extended key usages to use instead of the profile's usages");

    private IssueFlags() {}

    /** All flags except those for issuing several certificates at once. */
    static Flag<?>[] ofOne() {
        return new Flag<?>[] {
            PkiFlags.DIRECTORY,
            PkiFlags.CLUSTER_FILE,
            PROFILE,
            GATEWAY,
            POLICY,
            FROM,
            SECTION,
            NAMES,
            SUBJECT,
            KEY_TYPE,
            ENCODING,
            DAYS,
            CERTIFICATE_FILE,
            KEY_FILE,
            KEY_USAGE,
            EXTENDED_USAGE,
            PkiFlags.REVOCATION_URLS,
            PkiFlags.ISSUER_URLS,
            PkiFlags.RESPONDER_URLS,
            PkiFlags.DIGEST,
            PassphraseFlags.FILE,
            PassphraseFlags.ENVIRONMENT
        };
    }
}
