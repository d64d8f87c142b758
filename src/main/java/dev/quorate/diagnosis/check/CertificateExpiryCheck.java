package dev.quorate.diagnosis.check;

import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.output.Quoting;
import java.nio.file.Path;
import java.time.Duration;

/** Finds certificates that expire soon: those that members serve, the others on their hosts, and those issued to clients. */
final class CertificateExpiryCheck implements DoctorCheck {

    private static final long SOON = 30;
    private static final long VERY_SOON = 7;

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (KnownCertificate certificate : cluster.certificates()) {
            report(
                    certificate.member(),
                    certificate.file().map(Path::toString).orElse("the server certificate"),
                    Duration.between(cluster.time(), certificate.expires()),
                    findings);
        }
        cluster.evidence()
                .readings()
                .clientCertificates()
                .forEach(client -> report(client, Duration.between(cluster.time(), client.expires()), findings));
    }

    /** Never a blocker, because nothing shows whether the certificate is in use. */
    private static void report(ClientCertificate certificate, Duration left, Findings findings) {
        if (left.toDays() < SOON) {
            String name = Quoting.of(certificate.name());
            findings.warning(
                    "the client certificate " + name + expires(left),
                    "run 'pki renew %s' and give the new certificate to the client; if it is not used, run 'pki revoke %1$s'"
                            .formatted(name));
        }
    }

    private static void report(String member, String certificate, Duration left, Findings findings) {
        String remedy = left.isNegative()
                ? "run recover certificates"
                : "run 'pki renew' (for a CA, 'pki rotate-ca'), then 'cluster up'";
        if (left.toDays() < VERY_SOON) {
            findings.blocker(member, certificate + expires(left), remedy);
        } else if (left.toDays() < SOON) {
            findings.warning(member, certificate + expires(left), remedy);
        }
    }

    private static String expires(Duration left) {
        if (left.isNegative()) {
            return " has expired";
        }
        long days = left.toDays();
        if (days == 0) {
            return " expires in less than a day";
        }
        return days == 1 ? " expires in 1 day" : " expires in " + days + " days";
    }
}
