package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.certificate.Revocation;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.Passphrases;
import dev.quorate.session.passphrase.SudoFlags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code pki revoke} and {@code pki crl}. A PKI without a running cluster only gets the list. */
record RevocationCommands(Stores stores, Passphrases passphrases, Runner runner) implements CommandGroup {

    private static final String REVOKE = """
        Merges the revocation lists of the hosts, adds the certificate, and installs the result on every host. Then it checks that the client port and the peer port of each member refuse the certificate's serial number, and accept another. It fails unless all members pass; run it again when they are back. No member is restarted.
        Earlier certificates with the same name are also revoked if they have not expired. A certificate that a member or this console uses is refused: renew it with a new key, and then use --earlier.
        Connections that are already open stay open until 'cluster restart'.
        With --directory, the list is only written to that directory.
        """;

    private static final Argument<String> CERTIFICATE = Argument.required(
            "name",
            PkiValues.CERTIFICATE,
            "name of the certificate in the PKI, or the file of one that was issued elsewhere");
    private static final Flag<Boolean> EARLIER =
            Flag.bool("earlier", "keeps the current certificate, and revokes only those that it has replaced");
    private static final Flag<RevocationReason> REASON = Flag.value(
            "reason",
            ValueTypes.choice(RevocationReason.class),
            RevocationReason.UNSPECIFIED,
            "reason for the revocation");
    private static final Flag<Duration> LIST_DAYS = Flag.value(
            "list-days", PkiValues.PERIOD, StoreRevocations.LIST_VALIDITY, "validity period of the revocation list");

    /** Runs an operation on the current cluster. */
    @FunctionalInterface
    interface Runner {
        void run(Invocation invocation, RevokeCertificates operation) throws Exception;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("pki revoke", "Revokes a certificate, and checks that the members refuse it")
                        .example("pki revoke alice")
                        .group(CertificateCommands.GROUP)
                        .details(REVOKE)
                        .effect(Effect.DISRUPTS)
                        .arguments(CERTIFICATE)
                        .flags(PkiFlags.DIRECTORY, EARLIER, REASON, LIST_DAYS)
                        .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                        .runs(this::revoke),
                CommandSpec.named("pki crl", "Writes the revocation list again, and installs it on the hosts")
                        .example("pki crl")
                        .group(CertificateCommands.GROUP)
                        .effect(Effect.WRITES)
                        .flags(PkiFlags.DIRECTORY, LIST_DAYS)
                        .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                        .runs(this::refresh));
    }

    private void revoke(Invocation invocation) throws Exception {
        PkiStore pki = stores.withAuthority(invocation);
        RevokedCertificates chosen = RevokedCertificates.of(pki, invocation.get(CERTIFICATE), invocation.get(EARLIER));
        Map<String, String> names = chosen.bySerial();
        Optional<ClusterSpec> cluster = chosen.expired() ? Optional.empty() : stores.specToChange(invocation);
        if (cluster.isPresent()) {
            ClusterAuthority authority = chosen.store().equals(pki)
                    ? ClusterAuthority.ofClients(cluster.get())
                    : ClusterAuthority.ofPeers(cluster.get());
            revokeOnMembers(invocation, authority, request(invocation, names, invocation.get(REASON)));
        } else {
            revokeHere(invocation, chosen);
        }
        if (!invocation.dryRun()) {
            invocation.print(AuthorityViews.revoked(chosen.name(), chosen.serials(), chosen.store()));
        }
    }

    private void revokeOnMembers(Invocation invocation, ClusterAuthority authority, Revocation.Request request)
            throws Exception {
        String line = "pki revoke " + invocation.get(CERTIFICATE) + (invocation.get(EARLIER) ? " --earlier" : "");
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
        revocations.record(chosen.bySerial(), invocation.get(REASON));
        revocations.write(authority, List.of(), invocation.get(LIST_DAYS));
        invocation.note(
                chosen.expired()
                        ? "the certificate has expired, so no member needs a new list"
                        : "no member was changed or checked; only those that read %s will refuse the certificate"
                                .formatted(revocations.file()));
    }

    private void refresh(Invocation invocation) throws Exception {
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
            revocations.write(passphrases.authority(invocation, store), List.of(), invocation.get(LIST_DAYS));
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
                invocation.get(LIST_DAYS),
                stores.sessions().current().etcd().tls().certificate().stream().toList(),
                passphrases.once(invocation));
    }
}
