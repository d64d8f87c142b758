package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.certificate.Revocation;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.passphrase.Passphrases;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Revokes certificates on the members of the current cluster. A PKI without a running cluster only gets the list. */
record Revocations(Stores stores, Passphrases passphrases, Runner runner) {

    /** Runs an operation on the current cluster. */
    @FunctionalInterface
    interface Runner {
        void run(Invocation invocation, RevokeCertificates operation) throws Exception;
    }

    void revoke(Invocation invocation) throws Exception {
        PkiStore pki = stores.withAuthority(invocation);
        RevokedCertificates chosen = RevokedCertificates.of(
                pki, invocation.get(RevocationCommands.CERTIFICATE), invocation.get(RevocationCommands.EARLIER));
        Map<String, String> names = chosen.bySerial();
        Optional<ClusterSpec> cluster = chosen.expired() ? Optional.empty() : stores.specToChange(invocation);
        if (cluster.isPresent()) {
            ClusterAuthority authority = chosen.store().equals(pki)
                    ? ClusterAuthority.ofClients(cluster.get())
                    : ClusterAuthority.ofPeers(cluster.get());
            revokeOnMembers(
                    invocation, authority, request(invocation, names, invocation.get(RevocationCommands.REASON)));
        } else {
            revokeHere(invocation, chosen);
        }
        if (!invocation.dryRun()) {
            invocation.print(AuthorityViews.revoked(chosen.name(), chosen.serials(), chosen.store()));
        }
    }

    private void revokeOnMembers(Invocation invocation, ClusterAuthority authority, Revocation.Request request)
            throws Exception {
        String line = "pki revoke " + invocation.get(RevocationCommands.CERTIFICATE)
                + (invocation.get(RevocationCommands.EARLIER) ? " --earlier" : "");
        runner.run(invocation, new RevokeCertificates(line, List.of(authority), request));
        if (!invocation.dryRun()) {
            invocation.note(UsableHints.of(authority.spec())
                    .in(
                            "all members refuse new connections with the certificate. To close those that are already open, run 'cluster restart %s'"
                                    .formatted(authority.spec().name())));
        }
    }

    private void revokeHere(Invocation invocation, RevokedCertificates chosen) {
        StoreRevocations revocations = new StoreRevocations(chosen.store());
        if (revocations.serials().containsAll(chosen.serials())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s with serial %s is already revoked"
                            .formatted(chosen.name(), chosen.serials().getFirst()),
                    "to write the revocation list again, run: pki crl");
        }
        if (invocation.dryRun()) {
            invocation.note("would revoke %s, serial %s".formatted(chosen.name(), String.join(", ", chosen.serials())));
            return;
        }
        CertificateAuthority authority = passphrases.authority(invocation, chosen.store());
        revocations.record(chosen.bySerial(), invocation.get(RevocationCommands.REASON));
        revocations.write(authority, List.of(), invocation.get(RevocationCommands.LIST_DAYS));
        invocation.note(
                chosen.expired()
                        ? "the certificate has expired, so no member needs a new list"
                        : "no member was changed or checked; only those that read %s will refuse the certificate"
                                .formatted(revocations.file()));
    }

    void refresh(Invocation invocation) throws Exception {
        PkiStore store = stores.withAuthority(invocation);
        StoreRevocations revocations = new StoreRevocations(store);
        Optional<ClusterSpec> cluster = stores.runningSpec(invocation);
        List<ClusterAuthority> reading = cluster.stream()
                .flatMap(spec -> ClusterAuthority.of(spec).stream())
                .filter(authority ->
                        Revocation.isRead(authority) && (!authority.isOnlyForPeers() || authority.signsHere(store)))
                .toList();
        if (!reading.isEmpty()) {
            Revocation.Request request = request(invocation, Map.of(), RevocationReason.UNSPECIFIED);
            runner.run(invocation, new RevokeCertificates("pki crl", reading, request));
        } else if (!invocation.dryRun()) {
            revocations.write(
                    passphrases.authority(invocation, store), List.of(), invocation.get(RevocationCommands.LIST_DAYS));
            invocation.note("the list was written only on this machine");
        }
        new StoredCertificates(store, cluster, stores.clock().instant())
                .pendingRemark()
                .ifPresent(invocation::note);
        invocation.print(
                AuthorityViews.list(store, revocations.listed(List.of()).keySet()));
    }

    private Revocation.Request request(Invocation invocation, Map<String, String> names, RevocationReason reason) {
        return new Revocation.Request(
                names,
                reason,
                invocation.get(RevocationCommands.LIST_DAYS),
                stores.sessions().current().etcd().tls().certificate().stream().toList(),
                passphrases.once(invocation));
    }
}
