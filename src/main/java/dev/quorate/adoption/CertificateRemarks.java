package dev.quorate.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateChecks;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.model.nodeconfig.Setting;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The problems with the certificates of an adopted member, worded as in {@code pki lint}. */
final class CertificateRemarks {

    private final FoundMember member;
    private final Instant now;
    private final List<String> remarks = new ArrayList<>();

    private CertificateRemarks(FoundMember member, Instant now) {
        this.member = member;
        this.now = now;
    }

    static List<String> of(FoundMember member) {
        var all = new CertificateRemarks(member, Clock.systemUTC().instant());
        all.leaf(Setting.CERT_FILE, Setting.TRUSTED_CA_FILE);
        if (!member.path(Setting.PEER_CERT_FILE).equals(member.path(Setting.CERT_FILE))) {
            all.leaf(Setting.PEER_CERT_FILE, Setting.PEER_TRUSTED_CA_FILE);
        }
        member.certificate(Setting.TRUSTED_CA_FILE)
                .ifPresent(authority -> all.authority(all.named(Setting.TRUSTED_CA_FILE), authority));
        return List.copyOf(all.remarks);
    }

    private String named(Setting setting) {
        return member.member().name() + ": "
                + member.path(setting).orElseThrow().getFileName();
    }

    private void leaf(Setting setting, Setting trusted) {
        Optional<CertificateChain> found = member.chain(setting);
        if (found.isEmpty()) {
            return;
        }
        Certificate leaf = found.get().leaf();
        String name = named(setting);
        add(Stream.concat(
                CertificateChecks.of(name, leaf, now).stream(), CertificateChecks.ofNames(name, leaf).stream()));
        member.chain(trusted)
                .map(CertificateChain::certificates)
                .filter(authorities -> found.get().anchor(authorities).isEmpty())
                .ifPresent(authorities -> remarks.add(unsigned(name, found.get(), authorities.getFirst(), trusted)));
    }

    /**
     * Explains why the CA does not match: another key with the CA's name signed the certificate, or an unknown CA did,
     * usually an intermediate that was left out.
     */
    private String unsigned(String name, CertificateChain chain, Certificate authority, Setting trusted) {
        Certificate last = chain.path().getLast();
        String file = String.valueOf(member.path(trusted).orElseThrow().getFileName());
        if (last.issuer().equals(authority.subject())) {
            return name + " was not signed with the key of " + authority.subject() + " in " + file;
        }
        return name + " is signed by " + last.issuer() + ", not by " + file
                + ". If that is an intermediate CA, append its certificate to " + name.replaceFirst(".*: ", "");
    }

    private void authority(String name, Certificate authority) {
        add(CertificateChecks.of(name, authority, now).stream());
        if (!authority.maySign()) {
            remarks.add(name + " is not allowed to sign certificates, so newer versions of etcd do not trust the"
                    + " certificates that it signed");
        }
    }

    private void add(Stream<Finding> findings) {
        findings.filter(finding -> finding.severity() != Severity.NOTE)
                .map(Finding::message)
                .forEach(remarks::add);
    }
}
