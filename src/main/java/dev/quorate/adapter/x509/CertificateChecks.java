package dev.quorate.adapter.x509;

import dev.quorate.kernel.finding.Checks;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Checks one certificate. */
public final class CertificateChecks {

    private static final int SOON_DAYS = 30;
    private static final int VERY_SOON_DAYS = 7;
    private static final int LEAST_RSA_BITS = 2048;

    private final String name;
    private final Certificate certificate;

    private CertificateChecks(String name, Certificate certificate) {
        this.name = name;
        this.certificate = certificate;
    }

    /** The checks for every certificate: dates, version, strength of signature and key, revocation and issuer URLs. */
    public static List<Finding> of(String name, Certificate certificate, Instant now) {
        return of(name, certificate, now, certificate.isAuthority() ? "pki renew --ca" : "have it issued again");
    }

    /** @param renewal how to renew the certificate */
    public static List<Finding> of(String name, Certificate certificate, Instant now, String renewal) {
        return Checks.<CertificateChecks>of(
                        (checks, findings) -> checks.dates(now, renewal, findings),
                        CertificateChecks::version,
                        CertificateChecks::strength,
                        CertificateChecks::distribution)
                .findings(new CertificateChecks(name, certificate));
    }

    /** Checks that the usages and names fit {@code profile}. */
    public static List<Finding> of(String name, Certificate certificate, CertificateProfile profile) {
        return Checks.<CertificateChecks>of(
                        (checks, findings) -> checks.usages(profile, findings),
                        (checks, findings) -> checks.names(profile, findings))
                .findings(new CertificateChecks(name, certificate));
    }

    /** Checks that a certificate shown to members or clients has names that hosts can have. */
    public static List<Finding> ofNames(String name, Certificate certificate) {
        return Checks.<CertificateChecks>of((checks, findings) -> checks.names(CertificateProfile.COMBINED, findings))
                .findings(new CertificateChecks(name, certificate));
    }

    private void dates(Instant now, String renewal, Findings findings) {
        long days = certificate.validity().daysLeft(now);
        if (now.isBefore(certificate.validity().notBefore())) {
            findings.blocker(
                    name + " is not valid before " + certificate.validity().notBefore() + "; now it is " + now,
                    "correct the clock of this host, or wait");
        } else if (days < 0) {
            findings.blocker(name + " expired on " + certificate.validity().notAfter(), renewal);
        } else if (days < VERY_SOON_DAYS) {
            findings.blocker(name + " expires in " + days + " days", renewal);
        } else if (days < SOON_DAYS) {
            findings.warning(name + " expires in " + days + " days", renewal);
        }
    }

    private void version(Findings findings) {
        if (certificate.isOldAuthority()) {
            findings.warning(
                    name
                            + " is a CA of X.509 version 1, which cannot say CA:TRUE: etcd takes it, other programs do"
                            + " not",
                    "pki renew --ca signs it again as version 3, with the same key");
        }
    }

    private void strength(Findings findings) {
        String digest = certificate.signatureAlgorithm().toUpperCase(Locale.ROOT);
        boolean weak = digest.startsWith("SHA1") || digest.startsWith("MD");
        if (weak && certificate.isSignedBy(certificate)) {
            findings.note(
                    name + " signed itself with " + certificate.signatureAlgorithm()
                            + "; no client checks that signature, but scanners complain about it",
                    "pki renew --ca signs it again");
        } else if (weak) {
            findings.blocker(
                    name + " is signed with " + certificate.signatureAlgorithm() + ", which Go refuses",
                    "have it issued again");
        }
        String key = certificate.keyText();
        if (!certificate.hasKnownKey()) {
            findings.blocker(
                    name + " has a key that etcd cannot use: " + key, "have it issued again with ec-p256 or rsa-2048");
        }
        if (key.startsWith("RSA-") && Integer.parseInt(key.substring("RSA-".length())) < LEAST_RSA_BITS) {
            findings.blocker(
                    name + " has a key of " + key.substring("RSA-".length()) + " bits", "issue it with a new key");
        }
    }

    private void distribution(Findings findings) {
        boolean local = Stream.of(
                        certificate.distribution().revocationLists(),
                        certificate.distribution().issuers(),
                        certificate.distribution().responders())
                .flatMap(List::stream)
                .anyMatch(address -> address.contains("//localhost") || address.contains("//127."));
        if (local) {
            findings.warning(
                    name + " has revocation or issuer URLs that point to localhost",
                    "issue it without such addresses; strict clients wait for them");
        }
    }

    private void usages(CertificateProfile profile, Findings findings) {
        Usages usages = certificate.usages();
        if (profile.needsNames() && !usages.serves()) {
            findings.blocker(name + " lacks serverAuth", "issue it again with pki issue");
        }
        if (profile == CertificateProfile.SERVER && !usages.authenticatesClients()) {
            findings.warning(
                    name + " lacks clientAuth: etcd's gateway and health check fail with \"bad certificate\"",
                    "issue it again; the server profile has both");
        } else if (!usages.authenticatesClients()) {
            findings.blocker(name + " lacks clientAuth", "issue it again with pki issue");
        }
        if (usages.extended().isEmpty()) {
            findings.note(
                    name + " has no extended key usage, so it is valid for any use", "issue it again with a profile");
        } else if (profile == CertificateProfile.CLIENT && usages.serves()) {
            findings.warning(
                    name + " is a client certificate but could also be used by a server",
                    "issue it again with --profile client");
        }
    }

    private void names(CertificateProfile profile, Findings findings) {
        if (profile.needsNames() && certificate.names().isEmpty()) {
            findings.blocker(
                    name + " has no names; clients in Go have ignored the common name since Go 1.15",
                    "issue it again with --san");
        }
        for (AlternativeName each : certificate.names()) {
            if (HostRules.isAddress(each.value()) && !each.isUsable()) {
                findings.blocker(
                        name + " has the address " + each.value() + " as a DNS name, where clients do not look for it",
                        "issue it again with IP:" + each.value() + " in place of " + each);
            } else if (each.value().isBlank() || each.value().indexOf('<') >= 0) {
                findings.blocker(
                        name + " has the name \"" + each.value() + "\", which is not a name", "issue it again without");
            } else if (!each.isUsable()) {
                findings.warning(
                        name + " has the name " + each + ", which no host can have",
                        "use letters, digits, dots and dashes, and * for a whole first label alone");
            }
        }
    }
}
