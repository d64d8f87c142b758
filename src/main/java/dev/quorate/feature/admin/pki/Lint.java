package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.feature.admin.pki.LintTarget.Need;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.IndexEntry;
import dev.quorate.model.pki.PkiStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks the certificates of a store against the members that use them. What a member has on its host counts, if that is known. */
final class Lint {

    private final PkiStore store;
    private final CertificatesOnHosts onHosts;
    private final Instant now;
    private final List<IssuedCertificate> certificates;
    private final Findings findings = new Findings();
    private final Map<String, Certificate> onlyOnHosts = new HashMap<>();
    private final List<LintView.Row> rows = new ArrayList<>();

    Lint(PkiStore store, CertificatesOnHosts onHosts, Instant now) {
        this.onHosts = onHosts;
        this.store = store;
        this.now = now;
        this.certificates = Stores.withPeers(store).stream()
                .flatMap(each -> each.certificates().stream())
                .toList();
    }

    LintView check(TargetSources.Learned learned) {
        findings.addAll(learned.findings());
        findings.addAll(onHosts.findings());
        if (store.hasAuthority()
                || onHosts.equals(CertificatesOnHosts.NONE)) { // an adopted cluster may have no PKI here
            Stores.withPeers(store)
                    .forEach(each -> new StoreChecks(each, now).ofAll().check(each.certificates(), findings));
        }
        MemberCertificates shown = new MemberCertificates(certificates, store.installations());
        for (LintTarget target : learned.targets()) {
            check(
                    target,
                    inUse(target, Setting.CERT_FILE, shown.server(target)),
                    inUse(target, Setting.PEER_CERT_FILE, shown.peer(target)));
        }
        return new LintView(
                rows,
                new FindingsView(
                        findings.worstFirst(),
                        "no problems found in " + (certificates.size() + onlyOnHosts.size()) + " certificates"));
    }

    /** A certificate that a member presents, and the member that it was issued for, if that is recorded. */
    private record Presented(String name, Certificate certificate, Optional<String> member) {

        Presented(IssuedCertificate issued) {
            this(issued.name(), issued.certificate(), issued.member());
        }
    }

    /** A certificate of which this machine has no copy is named after its member and its file. */
    private Optional<Presented> inUse(LintTarget target, Setting file, Optional<IssuedCertificate> expected) {
        Certificate onHost =
                onHosts.files().getOrDefault(target.member(), Map.of()).get(file);
        if (onHost == null) {
            return expected.map(Presented::new);
        }
        Optional<IssuedCertificate> copy = certificates.stream()
                .filter(each -> each.certificate().equals(onHost))
                .findFirst();
        if (copy.isPresent()) {
            return copy.map(Presented::new);
        }
        String name = target.member() + ":" + target.file(file).orElse("");
        onlyOnHosts.put(name, onHost);
        return Optional.of(new Presented(name, onHost, Optional.empty()));
    }

    private void check(LintTarget target, Optional<Presented> server, Optional<Presented> peer) {
        requireOwn(target, server, "clients");
        requireOwn(target, peer, "peers");
        for (LintTarget.Host host : target.hosts()) {
            rows.add(new LintView.Row(
                    target.member(),
                    host.name(),
                    host.from(),
                    cell(server, host.name(), host.clients()),
                    cell(peer, host.name(), host.peers())));
        }
        missing(target, Need.YES).forEach(each -> findings.add(refused(target, each)));
        missing(target, Need.MAYBE).forEach(each -> findings.add(local(target, each)));
    }

    private void requireOwn(LintTarget target, Optional<Presented> certificate, String whom) {
        if (certificate.isEmpty()) {
            findings.warning(
                    target.member() + " has no certificate to present to " + whom,
                    "issue a certificate with 'pki issue', or import one with 'pki import'");
            return;
        }
        Presented shown = certificate.get();
        if (shown.member().filter(owner -> !owner.equals(target.member())).isPresent()) {
            findings.blocker(
                    target.member() + " presents " + shown.name() + " to " + whom + ", but that certificate belongs to "
                            + shown.member().orElseThrow(),
                    "change the member's configuration to use its own certificate file");
        }
    }

    private static LintView.Coverage cell(Optional<Presented> certificate, String host, Need need) {
        boolean covered =
                certificate.filter(each -> each.certificate().covers(host)).isPresent();
        return new LintView.Coverage(certificate.map(Presented::name), need, covered);
    }

    /** A certificate and a host that it is not valid for. */
    private record Gap(String certificate, String host) {}

    private Set<Gap> missing(LintTarget target, Need need) {
        Set<Gap> gaps = new TreeSet<>(Comparator.comparing(Gap::certificate).thenComparing(Gap::host));
        for (LintView.Row row : rows) {
            for (LintView.Coverage cell : List.of(row.server(), row.peer())) {
                boolean lacks = cell.need() == need
                        && !cell.covered()
                        && cell.certificate().isPresent();
                if (lacks && row.member().equals(target.member())) {
                    gaps.add(new Gap(cell.certificate().get(), row.host()));
                }
            }
        }
        return gaps;
    }

    private Finding refused(LintTarget target, Gap gap) {
        boolean otherType = Stream.concat(
                        certificates.stream()
                                .filter(each -> each.name().equals(gap.certificate()))
                                .map(IssuedCertificate::certificate),
                        Stream.ofNullable(onlyOnHosts.get(gap.certificate())))
                .filter(each -> !each.covers(gap.host()))
                .flatMap(each -> each.names().stream())
                .anyMatch(name -> name.value().equalsIgnoreCase(gap.host()));
        if (otherType) {
            return Finding.blocker(
                    gap.certificate() + " includes the name " + gap.host() + " of " + target.member()
                            + " with the wrong type (DNS or IP), so clients will not match it",
                    "issue the certificate again and include " + AlternativeName.of(gap.host()) + " in its names");
        }
        return Finding.blocker(
                gap.certificate() + " does not include the name " + gap.host() + " of " + target.member()
                        + ", so clients that connect to this name will reject the certificate",
                "issue the certificate again and include " + gap.host() + " in its names");
    }

    private static Finding local(LintTarget target, Gap gap) {
        return Finding.note(
                gap.certificate() + " does not include the name " + gap.host() + ", so local clients on the host of "
                        + target.member() + " must use another name",
                "if any client uses " + gap.host() + ", issue the certificate again and include that name");
    }

    /**
     * Finds the certificate that a member serves: the one its configuration names, else its own, else one that all members share.
     */
    private record MemberCertificates(List<IssuedCertificate> certificates, Map<String, IndexEntry> installations) {

        Optional<IssuedCertificate> server(LintTarget target) {
            return of(target, CertificateProfile.SERVER, Setting.CERT_FILE);
        }

        Optional<IssuedCertificate> peer(LintTarget target) {
            return of(target, CertificateProfile.PEER, Setting.PEER_CERT_FILE);
        }

        private Optional<IssuedCertificate> of(LintTarget target, CertificateProfile role, Setting setting) {
            Optional<String> file = target.file(setting);
            return file.flatMap(path -> installedAt(path, target.member()))
                    .or(() -> file.flatMap(this::named))
                    .or(() -> own(able(role), target.member()))
                    .or(() -> able(role).stream()
                            .filter(each -> each.member().isEmpty())
                            .findFirst());
        }

        private List<IssuedCertificate> able(CertificateProfile role) {
            return certificates.stream()
                    .filter(each -> each.profile() == role || each.profile() == CertificateProfile.COMBINED)
                    .toList();
        }

        /**
         * The certificate recorded as installed at {@code path} on a host. Members may use the same path on several hosts, so the
         * member's own certificate comes first.
         */
        private Optional<IssuedCertificate> installedAt(String path, String member) {
            List<IssuedCertificate> there = certificates.stream()
                    .filter(each -> places(each).anyMatch(place -> place.endsWith(":" + path)))
                    .toList();
            return own(there, member).or(() -> there.size() == 1 ? Optional.of(there.getFirst()) : Optional.empty());
        }

        private Stream<String> places(IssuedCertificate certificate) {
            String serial = certificate.certificate().serialText();
            return installations.entrySet().stream()
                    .filter(entry -> entry.getValue().get("serial").equals(serial))
                    .map(Map.Entry::getKey);
        }

        private Optional<IssuedCertificate> named(String path) {
            Path file = Path.of(path).getFileName();
            return certificates.stream()
                    .filter(each -> each.certificateFile().getFileName().equals(file))
                    .findFirst();
        }

        private static Optional<IssuedCertificate> own(List<IssuedCertificate> certificates, String member) {
            return certificates.stream()
                    .filter(each -> each.member().map(member::equals).orElseGet(() -> isCalled(each, member)))
                    .findFirst();
        }

        /** Used if no member is recorded for the certificate: whether its name or its common name is the member's. */
        private static boolean isCalled(IssuedCertificate certificate, String member) {
            return certificate.name().equals(member)
                    || certificate.certificate().subject().commonName().equals(Optional.of(member));
        }
    }
}
