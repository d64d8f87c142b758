package dev.quorate.change.certificate;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.step.certificate.HostCertificates;
import dev.quorate.change.step.certificate.TlsPort;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks by TLS handshakes that a member serves the certificates it was given, on its client port and its peer port. A port
 * that this machine cannot reach, for example behind a firewall, is only reported.
 */
record CheckServed(HostCertificates files, EtcdClientFactory clients, Polling polling) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("check served certificates", files.layout().name());
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Map<Pair, Certificate> kept = files.kept();
        Map<Pair, Certificate> staying = new HashMap<>(files.renewedElsewhere());
        staying.putAll(kept);
        List<String> silent = new ArrayList<>();
        for (TlsPort port : TlsPort.of(files.layout())) {
            try {
                if (!port.presented(clients).equals(expected(staying, port.files()))) {
                    return StepState.needed(port.endpoint().authority() + " presents a different certificate");
                }
            } catch (OperatorException e) {
                silent.add("the " + port.name() + " port was not checked: "
                        + e.failure().what());
            }
        }
        String found = silent.isEmpty() && staying.isEmpty() ? "the member presents the new certificates" : "";
        kept.forEach((pair, certificate) -> {
            if (files.isServer(pair) && !files.keepsPeer()) {
                silent.add(("the member keeps its server certificate from the previous CA, which is valid until %s. To"
                                + " replace it, run 'pki rotate-ca'")
                        .formatted(certificate.validity().notAfter()));
            }
        });
        return StepState.done(found, silent);
    }

    @Override
    public void apply() throws InterruptedException {
        if (!polling.until(() -> inspect() instanceof StepState.Done)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the member still presents a different certificate after %d s"
                            .formatted(polling.limit().toSeconds()),
                    "check which files its cert-file and peer-cert-file options point to, and run 'pki list"
                            + " --served' to see the certificates it presents");
        }
    }

    /** The certificate that the host keeps at the path of {@code shown}, or else the one of this machine that is installed there. */
    private Certificate expected(Map<Pair, Certificate> kept, Pair shown) {
        return Optional.ofNullable(kept.get(shown))
                .or(() -> files.files().stream()
                        .filter(file -> file.target().equals(shown.certificate()))
                        .map(file -> PemFiles.certificates(file.source()).getFirst())
                        .findFirst())
                .orElseThrow(() -> new IllegalStateException("no file goes to " + shown.certificate()));
    }
}
