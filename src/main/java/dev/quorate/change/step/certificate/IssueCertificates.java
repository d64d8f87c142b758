package dev.quorate.change.step.certificate;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRequests;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates the cluster's CA and certificates on the operator's machine, if they are missing or do not match. If the CA's key
 * is elsewhere, it creates certificate requests and waits until the signed certificates are imported.
 *
 * @param revoked serials that the hosts refuse, although the store may not know it
 */
public record IssueCertificates(
        String cluster, PkiStore store, Signer signer, List<CertificateRequest> certificates, Set<String> revoked)
        implements Step {

    public static final String TITLE = "issue certificates";

    /**
     * The CA that signs the certificates.
     *
     * @param made how to create the CA if there is none; empty if an existing one is imported
     * @param passphrases the passphrase of its key, if that is encrypted
     */
    public record Signer(Optional<AuthorityRequest> made, PassphraseSource passphrases) {}

    public IssueCertificates {
        certificates = List.copyOf(certificates);
    }

    public IssueCertificates(String cluster, PkiStore store, Signer signer, List<CertificateRequest> certificates) {
        this(cluster, store, signer, certificates, Set.of());
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, cluster);
    }

    @Override
    public StepState inspect() {
        List<CertificateRequest> missing = store.missing(certificates, revoked);
        if (isElsewhere() && !missing.isEmpty()) {
            return requested(missing);
        }
        List<String> changes = new ArrayList<>();
        if (!store.hasAuthority()) {
            signer.made().ifPresent(authority -> changes.add("CA certificate " + authority.subject()));
        }
        missing.stream()
                .collect(Collectors.groupingBy(
                        request -> request.profile().word(),
                        LinkedHashMap::new,
                        Collectors.mapping(CertificateRequest::name, Collectors.joining(", "))))
                .forEach((profile, names) -> changes.add(profile + " certificate " + names));
        return changes.isEmpty()
                ? StepState.done()
                : StepState.needed("certificates are missing or do not match the cluster file", changes);
    }

    private boolean isElsewhere() {
        return store.hasAuthority() && !store.signsHere();
    }

    private StepState requested(List<CertificateRequest> missing) {
        StoreRequests requests = new StoreRequests(store);
        List<String> unasked = missing.stream()
                .filter(request -> !requests.isOut(request))
                .map(request ->
                        "signing request for the " + request.profile().word() + " certificate " + request.name())
                .toList();
        if (!unasked.isEmpty()) {
            return StepState.needed("the CA key is not on this machine", unasked);
        }
        List<String> files = missing.stream()
                .map(request -> requests.file(request.name()).toString())
                .toList();
        return StepState.blocked(
                "the CA key is not on this machine, so these requests must be signed by the owner of the CA: "
                        + String.join(", ", files),
                "have the requests signed, then import the certificates with pki import DIRECTORY --directory "
                        + store.directory());
    }

    @Override
    public void apply() {
        List<CertificateRequest> missing = store.missing(certificates, revoked);
        if (isElsewhere()) {
            StoreRequests requests = new StoreRequests(store);
            missing.stream().filter(request -> !requests.isOut(request)).forEach(requests::create);
            return;
        }
        store.issue(authority(), missing);
    }

    private CertificateAuthority authority() {
        return signer.made()
                .map(request -> store.ensureAuthority(request, signer.passphrases()))
                .orElseGet(() -> store.authority(signer.passphrases()));
    }
}
