package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Distribution;
import dev.quorate.adapter.x509.SignatureDigest;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Flags that several commands share. */
final class PkiFlags {

    static final Flag<Optional<Path>> DIRECTORY =
            Flag.optional("directory", PkiValues.DIRECTORY, "PKI directory (default: the PKI of the current cluster)");
    static final Flag<Optional<Path>> CLUSTER_FILE =
            Flag.optional("file", PkiValues.FILE, "cluster file (default: the file of the current cluster)");
    static final Flag<List<String>> REVOCATION_URLS =
            Flag.list("crl-url", ValueTypes.TEXT.named("url"), "URL of the revocation list (CRL)");
    static final Flag<List<String>> ISSUER_URLS =
            Flag.list("issuer-url", ValueTypes.TEXT.named("url"), "URL of the CA certificate");
    static final Flag<List<String>> RESPONDER_URLS =
            Flag.list("ocsp-url", ValueTypes.TEXT.named("url"), "URL of the OCSP responder");
    static final Flag<Optional<SignatureDigest>> DIGEST = Flag.optional(
            "digest",
            ValueTypes.choice(SignatureDigest.class),
            "hash algorithm for the signature (default: chosen to match the strength of the CA key)");
    static final Flag<Duration> WITHIN = Flag.value(
            "within", PkiValues.PERIOD, Duration.ofDays(30), "selects certificates that expire within this time");

    private PkiFlags() {}

    /** The URLs that the flags give. Each kind that is not given is taken from {@code base}. */
    static Distribution distribution(Values values, Distribution base) {
        return new Distribution(
                given(values, REVOCATION_URLS, base.revocationLists()),
                given(values, ISSUER_URLS, base.issuers()),
                given(values, RESPONDER_URLS, base.responders()));
    }

    private static List<String> given(Values values, Flag<List<String>> flag, List<String> base) {
        return values.given(flag) ? values.get(flag) : base;
    }
}
