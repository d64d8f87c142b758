package dev.quorate.change.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that a member can run with the certificates on its host, which this machine cannot issue. Keys are not read. */
public record CheckCertificates(NodeLayout layout, Clock clock) implements CheckStep {

    @Override
    public String title() {
        return "check certificates";
    }

    @Override
    public String target() {
        return layout.host().name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ClusterCertificates files = new ClusterCertificates(layout.spec());
        List<String> faults = new ArrayList<>();
        for (ClusterCertificates.Pair pair : files.served(layout.member())) {
            fault(pair).ifPresent(faults::add);
        }
        if (faults.isEmpty() && files.trusted().isPresent()) {
            distrust(files).ifPresent(faults::add);
        }
        return faults.isEmpty()
                ? StepState.done()
                : StepState.blocked(
                        String.join("; ", faults),
                        "put working files there, or add the CA with 'pki import' and run 'recover certificates'; if its key is lost, run that with --new-ca");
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

    private Optional<String> distrust(ClusterCertificates files) throws InterruptedException {
        Optional<CertificateChain> trusted = FoundCertificate.chainAt(layout.host(), files.authority());
        if (trusted.isEmpty()) {
            return Optional.of(files.authority() + " is missing or is not a PEM certificate");
        }
        Path peer = files.peer(layout.member()).certificate();
        return FoundCertificate.chainAt(layout.host(), peer)
                .filter(chain -> layout.spec().tls().peers() == TlsMode.MUTUAL
                        && chain.anchor(trusted.get().certificates()).isEmpty())
                .map(_ -> peer + " is not signed by " + files.authority());
    }
}
