package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;
import static dev.quorate.model.spec.file.FileKey.local;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Distribution;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.SignatureDigest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.model.spec.CertificatesSpec.Authority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The sections of the CAs below {@code certificates}. */
final class AuthorityKeys {

    private static final WordFormat<OptionalInt> LENGTH = new WordFormat<>(
            word -> word.equals("unlimited")
                    ? Optional.of(OptionalInt.empty())
                    : Words.number(word).map(OptionalInt::of),
            "specify a number or \"unlimited\"",
            length -> length.isPresent() ? Integer.toString(length.getAsInt()) : "unlimited");

    private static final FileKey<Authority, Optional<Path>> IMPORT = local(
                    "import",
                    WordFormat.of(Words::path, "specify the path of a directory or certificate file on this machine")
                            .optional(),
                    Authority::source)
            .example("~/pki")
            .remark("an existing CA");
    private static final FileKey<Authority, Subject> SUBJECT = applied(
            "subject", RoleKeys.SUBJECTS, authority -> authority.request().subject());
    private static final FileKey<Authority, KeyType> KEY =
            applied("key", RoleKeys.KEY_TYPES, authority -> authority.request().keyType());
    private static final FileKey<Authority, Duration> VALIDITY =
            applied("validity", Words.PERIOD, authority -> authority.request().validity());
    private static final FileKey<Authority, OptionalInt> PATH_LENGTH =
            applied("path-length", LENGTH, authority -> authority.request().pathLength());
    private static final FileKey<Authority, Optional<SignatureDigest>> DIGEST = applied(
                    "digest",
                    RoleKeys.DIGESTS,
                    (Authority authority) -> authority.request().digest())
            .example("sha256")
            .remark("default depends on the key strength");
    private static final FileKey<Authority, String> NODE_FILE =
            applied("node-file", Words.NODE_FILE, Authority::nodeFile).remark("the CA certificate on the hosts");
    private static final FileKey<Authority, List<String>> NAMES = applied(
                    "names",
                    AlternativeNames.LIST,
                    (Authority authority) -> authority.request().names().stream()
                            .map(AlternativeName::value)
                            .toList())
            .onlyIfSet();
    private static final FileKey<Authority, List<String>> CRL = applied(
                    "crl-urls",
                    Words.TEXT.list(),
                    (Authority authority) -> authority.request().distribution().revocationLists())
            .onlyIfSet();
    private static final FileKey<Authority, List<String>> ISSUER = applied(
                    "issuer-urls",
                    Words.TEXT.list(),
                    (Authority authority) -> authority.request().distribution().issuers())
            .onlyIfSet();
    private static final FileKey<Authority, List<String>> OCSP = applied(
                    "ocsp-urls",
                    Words.TEXT.list(),
                    (Authority authority) -> authority.request().distribution().responders())
            .onlyIfSet();

    static final SectionKeys<Authority> ALL = new SectionKeys<>(
            AuthorityKeys::authority,
            List.of(IMPORT, SUBJECT, KEY, VALIDITY, PATH_LENGTH, DIGEST, NODE_FILE, NAMES, CRL, ISSUER, OCSP));

    private AuthorityKeys() {}

    private static Authority authority(SectionValues<Authority> values) {
        Section section = values.section();
        for (FileKey<Authority, ?> key : ALL.keys()) {
            if (section.has(IMPORT.name())
                    && section.has(key.name())
                    && !List.of(IMPORT, NODE_FILE).contains(key)) {
                section.fault(
                        key.name(),
                        section.path(key.name()) + " has no effect because the CA is imported, not created",
                        "remove this setting, or remove \"import\"");
            }
        }
        var request = new AuthorityRequest(
                values.get(SUBJECT),
                values.get(KEY),
                values.get(VALIDITY),
                values.get(PATH_LENGTH),
                values.get(NAMES).stream().map(AlternativeName::of).toList(),
                new Distribution(values.get(CRL), values.get(ISSUER), values.get(OCSP)),
                values.get(DIGEST));
        return new Authority(request, values.get(IMPORT), values.get(NODE_FILE));
    }
}
