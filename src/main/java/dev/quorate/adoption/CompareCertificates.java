package dev.quorate.adoption;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.CertificateFile;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.MemberUrls;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the properties of an adopted member's certificates with the cluster file, since there is no CA here that could
 * sign new ones. Keys are not read, only their permissions.
 *
 * @param replaced whether the member is to join again. A replacement checks a new address itself.
 */
public record CompareCertificates(NodeLayout layout, Clock clock, List<NodeLayout> peers, boolean replaced)
        implements Step {

    private static final int OTHERS = 0007;

    public CompareCertificates {
        peers = List.copyOf(peers);
    }

    public CompareCertificates(NodeLayout layout, Clock clock) {
        this(layout, clock, List.of(), false);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("compare certificates", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (layout.runtime().isolation().isIsolated()) {
            return StepState.done(
                    "not compared, because the container's definition decides which certificates it uses");
        }
        if (arrives()
                && new CheckCertificates(layout, clock, peers, !replaced).inspect()
                        instanceof StepState.Blocked blocked) {
            return blocked;
        }
        ClusterCertificates certificates = new ClusterCertificates(layout.spec());

        List<String> faults = new ArrayList<>();
        List<String> exposed = new ArrayList<>();
        Map<Path, CertificateChain> authorities = new HashMap<>();
        for (ClusterAuthority authority : ClusterAuthority.of(layout.spec())) {
            Optional<CertificateChain> found = FoundCertificate.chainAt(layout.host(), authority.nodeFile());
            found.ifPresent(chain -> authorities.put(authority.nodeFile(), chain));
            if (found.isEmpty() && authority.isTrusted()) {
                faults.add(authority.nodeFile() + " is not a certificate");
            }
        }
        for (CertificateFile file : certificates.filesFor(layout.member())) {
            if (file.secret()) {
                compareKey(file.target(), faults, exposed);
            } else {
                compare(file, certificates, authorities, faults);
            }
        }
        if (faults.isEmpty() && !exposed.isEmpty()) {
            // Left to the operator, because other programs may depend on the mode. It must not keep members from
            // starting.
            return StepState.leaving("the certificates match the cluster file", exposed);
        }
        faults.addAll(exposed);
        return faults.isEmpty()
                ? StepState.done("the certificates match the cluster file", warnings(certificates))
                : StepState.needed("the certificates differ from the cluster file", faults);
    }

    private boolean arrives() {
        return layout.joins()
                || layout.move().filter(move -> !move.formerHosts().isEmpty()).isPresent();
    }

    private void compareKey(Path file, List<String> faults, List<String> exposed) throws InterruptedException {
        Path key = new UnitCredentials(layout.host()).source(file).orElse(null);
        if (key == null) {
            return;
        }
        Optional<FileFacts> facts = layout.host().files().stat(key);
        if (facts.isEmpty()) {
            faults.add(key + " is missing");
        } else if ((facts.get().mode() & OTHERS) != 0) {
            exposed.add(
                    "%s is readable by all users (mode %04o); let only the programs that use it read it, with chown and chmod"
                            .formatted(key, facts.get().mode()));
        }
    }

    private void compare(
            CertificateFile file,
            ClusterCertificates certificates,
            Map<Path, CertificateChain> authorities,
            List<String> faults)
            throws InterruptedException {
        Optional<CertificateChain> found = FoundCertificate.chainAt(layout.host(), file.target());
        if (found.isEmpty()) {
            faults.add(file.target() + " is not a certificate");
            return;
        }
        CertificateRequest request = request(file, certificates);
        List<String> differences = differences(found.get().leaf(), request);
        Path signer =
                request.profile() == CertificateProfile.PEER ? certificates.peerAuthority() : certificates.authority();
        CertificateChain trusted = authorities.get(signer);
        if (trusted != null && found.get().anchor(trusted.certificates()).isEmpty()) {
            differences.add("it was not signed by " + signer);
        }
        differences.forEach(difference -> faults.add(file.target() + ": " + difference));
    }

    private static CertificateRequest request(CertificateFile file, ClusterCertificates certificates) {
        return certificates.plan().requests().stream()
                .filter(each -> file.stored()
                        .equals(certificates.directory(each) + each.files().certificate()))
                .findFirst()
                .orElseThrow();
    }

    private List<String> differences(Certificate found, CertificateRequest wanted) {
        List<String> differences = new ArrayList<>();
        if (!found.subject().equals(wanted.subject())) {
            differences.add("its subject is %s, not %s".formatted(found.subject(), wanted.subject()));
        }
        if (!found.keyText().equals(wanted.keyType().word())) {
            differences.add("its key is %s, not %s"
                    .formatted(found.keyText(), wanted.keyType().word()));
        }
        if (wanted.profile() != CertificateProfile.PEER) {
            lacking(found, expectedNames()).ifPresent(names -> differences.add("it does not include " + names));
        }
        if (!found.validity().holdsAt(clock.instant())) {
            differences.add("it is valid until " + found.validity().notAfter());
        }
        return differences;
    }

    /** The names that the cluster file requires in certificates that clients see. Additional names do no harm. */
    private List<String> expectedNames() {
        CertificatesSpec.Names names = layout.spec().certificates().names();
        return Stream.concat(names.extra().stream(), names.loopback().stream()).toList();
    }

    private static Optional<String> lacking(Certificate found, List<String> wanted) {
        Set<String> rest = new LinkedHashSet<>(wanted);
        rest.removeIf(each -> found.covers(each));
        return rest.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", rest));
    }

    /**
     * Warnings about advertised names that the certificates lack. Changing the cluster file cannot fix that, and adopting the
     * cluster already reported it.
     */
    private List<String> warnings(ClusterCertificates certificates) throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        MemberUrls urls = new MemberUrls(layout.spec());
        warn(certificates.server(layout.member()), urls.advertiseClients(layout.member()), warnings);
        warn(certificates.peer(layout.member()), urls.advertisePeers(layout.member()), warnings);
        return warnings;
    }

    private void warn(ClusterCertificates.Pair pair, String url, List<String> warnings) throws InterruptedException {
        String host = FoundUrl.parse(url).map(FoundUrl::host).orElse(url);
        FoundCertificate.at(layout.host(), pair.certificate())
                .flatMap(found -> lacking(found, List.of(host)))
                .ifPresent(name -> warnings.add("%s does not include %s, although the member advertises that address"
                        .formatted(pair.certificate(), name)));
    }

    @Override
    public void apply() {
        throw OperatorException.of(
                ExitCode.ERROR,
                "the CA of %s is not on this machine, so new certificates cannot be signed"
                        .formatted(layout.spec().name()),
                "import the CA with pki import DIRECTORY, or change the cluster file to match the hosts");
    }
}
