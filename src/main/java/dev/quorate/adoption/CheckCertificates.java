package dev.quorate.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that a member can run with the certificates on its host, which this machine cannot issue. Keys are not read. */
public record CheckCertificates(NodeLayout layout, Clock clock) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check certificates", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ClusterCertificates files = new ClusterCertificates(layout.spec());
        List<String> faults = new ArrayList<>();
        for (ClusterCertificates.Pair pair : files.served(layout.member())) {
            fault(pair).ifPresent(faults::add);
        }
        for (ClusterAuthority authority : ClusterAuthority.of(layout.spec())) {
            if (faults.isEmpty() && authority.isTrusted()) {
                distrust(authority).ifPresent(faults::add);
            }
        }
        return faults.isEmpty()
                ? StepState.done()
                : StepState.blocked(String.join("; ", faults), remedy(layout.spec()));
    }

    /** The ways to get certificates for a cluster whose CA is not on this machine. */
    static String remedy(ClusterSpec spec) {
        String imports = spec.certificates().peerAuthority().isPresent()
                ? "both CAs with 'pki import' (use --peer for the peer CA)"
                : "the CA with 'pki import'";
        return ("install valid certificates on the host, or import %s and run 'recover certificates'; if"
                        + " you do not have the CA key, run 'recover certificates %s --new-ca', which keeps existing"
                        + " clients working; then run this command again")
                .formatted(imports, spec.name());
    }

    private Optional<String> fault(ClusterCertificates.Pair pair) throws InterruptedException {
        Optional<Certificate> found = FoundCertificate.at(layout.host(), pair.certificate());
        if (found.isEmpty()) {
            return Optional.of(pair.certificate() + " is missing or is not a PEM certificate");
        }
        if (!found.get().validity().holdsAt(clock.instant())) {
            return Optional.of(pair.certificate() + " has expired or is not valid yet");
        }
        return layout.host().files().stat(pair.key()).isEmpty()
                ? Optional.of(pair.key() + " is missing")
                : Optional.empty();
    }

    private Optional<String> distrust(ClusterAuthority authority) throws InterruptedException {
        Optional<CertificateChain> trusted = FoundCertificate.chainAt(layout.host(), authority.nodeFile());
        if (trusted.isEmpty()) {
            return Optional.of(authority.nodeFile() + " is missing or is not a PEM certificate");
        }
        if (layout.spec().tls().peers() != TlsMode.MUTUAL || !authority.signs(CertificateProfile.PEER)) {
            return Optional.empty();
        }
        Path peer = authority.served(layout.member()).getLast().certificate();
        return FoundCertificate.chainAt(layout.host(), peer)
                .filter(chain -> chain.anchor(trusted.get().certificates()).isEmpty())
                .map(_ -> peer + " is not signed by " + authority.nodeFile());
    }
}
