package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.change.certificate.StoreStep;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.pki.ClientBundle;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.session.passphrase.Passphrases;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A renewal on this machine that a plan shows before it is made. Each certificate is renewed by the CA of its own store. */
final class PendingRenewal {

    private record Part(CertificateRenewal renewal, CertificateRenewal.Choice choice) {}

    private final List<Part> parts = new ArrayList<>();
    private final Invocation invocation;
    private final PkiStore pki;
    private final Passphrases passphrases;
    private final Clock clock;
    private volatile boolean done;

    /** @throws OperatorException if a certificate of {@code choice} must not be renewed */
    PendingRenewal(
            Invocation invocation,
            PkiStore pki,
            CertificateRenewal.Choice choice,
            Passphrases passphrases,
            Clock clock) {
        this.invocation = invocation;
        this.pki = pki;
        this.passphrases = passphrases;
        this.clock = clock;
        List<PkiStore> stores = Stores.withPeers(pki);
        for (PkiStore store : stores) {
            choice.only(name -> store.equals(stores.getLast().find(name).isPresent() ? stores.getLast() : pki))
                    .ifPresent(own -> parts.add(new Part(new CertificateRenewal(store, clock), own)));
        }
        for (Part part : parts) {
            part.renewal().requireNoRevoked(part.choice());
            part.renewal().requirePlainKeys(part.choice());
        }
    }

    boolean renewsAll() {
        return parts.stream()
                .allMatch(part -> part.choice().all() && part.choice().names().isEmpty());
    }

    /** The files that are still to be replaced. */
    List<Path> files() {
        return done
                ? List.of()
                : parts.stream()
                        .flatMap(part -> part.renewal().files(part.choice()).stream())
                        .toList();
    }

    /** The earlier exports that contain one of {@link #files}. */
    List<ClientBundle> exports() {
        List<Path> renewed = files();
        return ClientBundle.of(pki).stream()
                .filter(bundle -> renewed.contains(pki.authorityFile())
                        || renewed.contains(pki.require(bundle.certificate()).certificateFile()))
                .toList();
    }

    View preview() {
        return new CertificateListView(
                parts.stream()
                        .flatMap(part -> part.renewal().preview(part.choice()).rows().stream())
                        .toList(),
                clock.instant());
    }

    Step step(String cluster) {
        String names =
                files().stream().map(file -> String.valueOf(file.getFileName())).collect(Collectors.joining(", "));
        return new StoreStep("renew certificates", cluster, names, () -> files().isEmpty(), this::apply);
    }

    /** Opens all keys first, so that a wrong passphrase leaves everything as it was. */
    void apply() {
        Map<Part, CertificateAuthority> signers = new LinkedHashMap<>();
        parts.forEach(part -> signers.put(
                part, passphrases.authority(invocation, part.renewal().store())));
        List<CertificateListView.Row> rows = new ArrayList<>();
        signers.forEach((part, authority) -> {
            part.renewal().notes(authority, part.choice()).forEach(invocation::note);
            rows.addAll(part.renewal().renew(authority, part.choice()).rows());
        });
        invocation.print(new CertificateListView(rows, clock.instant()));
        done = true;
    }
}
