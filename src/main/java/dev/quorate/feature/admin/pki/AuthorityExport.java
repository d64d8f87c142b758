package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.Exports;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.session.passphrase.Passphrases;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes a copy of a cluster's CAs whose keys have a passphrase, so that it can be kept on other machines. */
record AuthorityExport(PkiStore store, Passphrases passphrases, Clock clock) {

    void run(Invocation invocation, Path target) {
        requireComplete();
        if (!invocation.dryRun()) {
            write(invocation, target);
            invocation.note(
                    "keep the copy and its passphrase away from this machine, and export it again after the CA changes. To use it, run: pki import "
                            + target);
            if (Stores.withPeers(store).size() > 1) {
                invocation.note("for the peer CA, also run: pki import %s --peer"
                        .formatted(target.resolve(ClusterAuthority.PEER_DIRECTORY)));
            }
        }
        invocation.print(PropertiesView.of(
                new PropertiesView.Property("certificate", PkiStore.AUTHORITY),
                new PropertiesView.Property(invocation.dryRun() ? "would write" : "written", target.toString())));
    }

    private void requireComplete() {
        for (PkiStore each : Stores.withPeers(store)) {
            if (!each.signsHere()) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the CA key is not in " + each.directory(),
                        "export the CA on a machine that has its key");
            }
        }
        AuthorityRotation rotation = new AuthorityRotation(store, clock);
        if (rotation.isOpen()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a rotation of the CA is unfinished, so the copy would soon be out of date",
                    "finish the rotation first: pki rotate-ca");
        }
    }

    /** All keys are opened and checked before the first file is written. */
    private void write(Invocation invocation, Path target) {
        Map<PkiStore, PrivateKey> keys = new LinkedHashMap<>();
        for (PkiStore each : Stores.withPeers(store)) {
            PrivateKey key = PemFiles.key(each.authorityKeyFile(), passphrases.once(invocation));
            CertificateAuthority.of(each.authorityCertificate(), key, clock);
            keys.put(each, key);
        }
        try (Passphrase passphrase = passphrases.chosen(invocation, "the copy of the CA key")) {
            keys.forEach((each, key) -> new Exports(each)
                    .authority(key, passphrase, target.resolve(store.directory().relativize(each.directory()))));
        }
    }
}
