package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/** The names of the certificates in the current cluster's PKI, for completion. */
public record CertificateNamesFinder(Sessions sessions, StateDirectory stateDirectory, Clock clock)
        implements Supplier<List<String>> {

    /** Empty if there is no PKI or it cannot be read: names can be typed without completion. */
    @Override
    public List<String> get() {
        try {
            return sessions.standing()
                    .cluster()
                    .map(cluster -> PkiStore.at(stateDirectory.cluster(cluster).resolve("pki"), clock))
                    .map(store -> store.certificates().stream()
                            .map(IssuedCertificate::name)
                            .toList())
                    .orElse(List.of());
        } catch (OperatorException e) {
            return List.of();
        }
    }
}
