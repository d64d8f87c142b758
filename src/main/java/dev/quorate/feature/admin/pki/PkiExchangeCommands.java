package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.pki.ClientBundle;
import dev.quorate.model.pki.ClientBundle.Format;
import dev.quorate.model.pki.Exports;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.Passphrases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Commands that import certificates from other programs and export them: {@code pki import} and {@code pki export}. */
record PkiExchangeCommands(Stores stores, Passphrases passphrases) implements CommandGroup {

    static final Argument<Path> CERTIFICATE =
            Argument.required("certificate", PkiValues.FILE, "a certificate file, or a directory");
    static final Argument<Optional<Path>> KEY = Argument.optional("key", PkiValues.FILE, "the key file");
    static final Flag<Optional<String>> NAME = Flag.optional(
            "name",
            ValueTypes.TEXT.named("name"),
            "name of the certificate in the PKI (default: the name of the file)");
    static final Flag<Optional<CertificateProfile>> PROFILE = Flag.optional(
            "profile",
            ValueTypes.choice(CertificateProfile.class),
            "profile of the certificate (default: detected from its usages)");
    static final Flag<Boolean> REPLACE = Flag.bool("replace", "replaces the existing CA; the old CA is moved aside");
    private static final Flag<Boolean> PEER =
            Flag.bool("peer", "imports into the peer PKI, if the cluster has a separate CA for peers");
    private static final Argument<String> EXPORTED =
            Argument.required("name", PkiValues.CERTIFICATE, "name of the certificate in the PKI");
    private static final Flag<Format> FORMAT = Flag.value(
            "format",
            ValueTypes.choice(Format.class),
            Format.PEM,
            "output format: one PEM file, one PKCS#12 file, the files for kubeadm, or separate files for the CA, the certificate and the key");
    private static final Flag<Optional<Path>> TO = Flag.optional(
            "to",
            PkiValues.FILE,
            "file to write, or directory for the formats files and kubeadm (default: NAME.pem, NAME.p12, NAME-tls or kubernetes-pki)");

    private static final String API_SERVER = "apiserver-etcd-client";
    private static final String IMPORT_DETAILS = """
        Imports a CA with or without its key, a certificate with its key, or a certificate that was signed for a request
        from 'pki request'. If you specify a directory, imports all certificates in it that were signed for such requests.
        If there are none, imports the CA in the directory and the key next to it. Encrypted keys stay encrypted.

          pki import ca.pem ca-key.pem --policy ca-config.json
          pki import etcd1.pem etcd1-key.pem --profile peer
          pki import ~/signed
        """;

    private static final String EXPORT_DETAILS = """
        --format files writes ca.crt, NAME.crt and NAME.key, which most applications need.
        --format kubeadm writes etcd/ca.crt, apiserver-etcd-client.crt and its key, which kubeadm needs for an external etcd.
        If the PKI has no certificate named apiserver-etcd-client yet, that certificate is issued first.
        'pki renew' and 'pki rotate-ca' update the exported files, except PKCS#12 files. You can change the owner and the
        mode of the files; an update keeps both. A file whose content you have changed is not updated.

        The name ca exports the CA itself to a directory (default: ca-copy), with its key encrypted by a passphrase.
        'pki import' reads that directory. The copy is not updated.

          pki export root --format pkcs12 --to root.p12
          pki export apiserver-etcd-client --format kubeadm --to kubernetes-pki
          pki export root --format files --to root-tls
        """;

    @Override
    public List<CommandSpec> commands() {
        return List.of(importing(), exporting());
    }

    private CommandSpec importing() {
        return CommandSpec.named("pki import", "Imports a CA or a certificate created by another program")
                .group(CertificateCommands.GROUP)
                .details(IMPORT_DETAILS)
                .effect(Effect.WRITES)
                .arguments(CERTIFICATE, KEY)
                .flags(PkiFlags.DIRECTORY, NAME, PROFILE, IssueFlags.POLICY, REPLACE, PEER)
                .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                .runs(this::importing);
    }

    private void importing(Invocation invocation) {
        PkiStore store = invocation.get(PEER) ? stores.ofPeers(invocation) : stores.of(invocation);
        CertificateImport importing = new CertificateImport(store, passphrases.of(invocation), stores.clock());
        if (invocation.dryRun()) {
            invocation.print(importing.preview(invocation));
            return;
        }
        importing.notes(invocation).forEach(invocation::note);
        invocation.print(importing.run(invocation));
    }

    private CommandSpec exporting() {
        return CommandSpec.named("pki export", "Exports a certificate with its key and CA for another program")
                .group(CertificateCommands.GROUP)
                .details(EXPORT_DETAILS)
                .effect(Effect.WRITES)
                .arguments(EXPORTED)
                .flags(PkiFlags.DIRECTORY, FORMAT, TO, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                .runs(this::exporting);
    }

    private void exporting(Invocation invocation) {
        if (invocation.get(EXPORTED).equals(PkiStore.AUTHORITY)) {
            exportAuthority(invocation);
        } else {
            exportCertificate(invocation);
        }
    }

    private void exportAuthority(Invocation invocation) {
        if (invocation.given(FORMAT) && invocation.get(FORMAT) != Format.FILES) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "the CA can be exported only as separate files", "omit --format");
        }
        Path target = invocation.get(TO).orElse(Path.of("ca-copy"));
        requireOutside(target, Format.FILES);
        new AuthorityExport(stores.withAuthority(invocation), passphrases, stores.clock()).run(invocation, target);
    }

    private void exportCertificate(Invocation invocation) {
        PkiStore store = stores.withAuthority(invocation);
        String name = exported(invocation, store);
        Format format = invocation.get(FORMAT);
        Path target = target(invocation.get(TO), defaultTarget(name, format), format);
        requireOutside(target, format);
        if (!invocation.dryRun()) {
            export(invocation, new Exports(store), store.require(name), target);
            new ClientBundle(format, name, target).recordIn(store);
        }
        invocation.print(PropertiesView.of(
                new PropertiesView.Property("certificate", name),
                new PropertiesView.Property(invocation.dryRun() ? "would write" : "written", target.toString())));
    }

    /** The exported files have the same names as the files of the PKI, which must not be replaced. */
    private void requireOutside(Path target, Format format) {
        if (format == Format.FILES
                && Files.isDirectory(target)
                && !PkiStore.at(target, stores.clock()).entries().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "cannot export to " + target + ", because that directory contains a PKI",
                    "specify another directory with --to");
        }
    }

    /** The name of the certificate. That of the API server is issued if it is missing, since kubeadm leaves nothing to choose. */
    private String exported(Invocation invocation, PkiStore store) {
        String name = invocation.get(EXPORTED);
        if (invocation.get(FORMAT) != Format.KUBEADM
                || !name.equals(API_SERVER)
                || store.find(name).isPresent()) {
            return store.require(name).name();
        }
        if (!invocation.dryRun()) {
            var request = CertificateRequest.of(name, CertificateProfile.CLIENT, List.of());
            store.issue(passphrases.authority(invocation, store), List.of(request));
        }
        invocation.note((invocation.dryRun() ? "would issue" : "issued") + " the client certificate " + name);
        return name;
    }

    private void export(Invocation invocation, Exports exports, IssuedCertificate certificate, Path target) {
        switch (invocation.get(FORMAT)) {
            case PEM -> exports.bundle(certificate, target);
            case FILES -> {
                exports.files(certificate, target);
                invocation.note(filesNote(certificate.name()));
            }
            case KUBEADM -> exports.kubeadm(certificate, target);
            case PKCS12 -> {
                try (Passphrase passphrase = passphrases.chosen(invocation, target.toString())) {
                    exports.pkcs12(certificate, target, passphrase, passphrases.of(invocation));
                }
            }
        }
    }

    private static String filesNote(String name) {
        return ("the files are ca.crt, %1$s.crt and %1$s.key. The user who runs the application must be able to"
                        + " read them and their directory; renewals keep their owner and mode")
                .formatted(name);
    }

    /** The path to write to. In an existing directory, a file gets its default name. */
    private static Path target(Optional<Path> given, Path standard, Format format) {
        return given.map(to -> !format.isDirectory() && Files.isDirectory(to) ? to.resolve(standard) : to)
                .orElse(standard);
    }

    private static Path defaultTarget(String name, Format format) {
        return switch (format) {
            case PEM -> Path.of(name + ".pem");
            case PKCS12 -> Path.of(name + ".p12");
            case FILES -> Path.of(name + "-tls");
            case KUBEADM -> Path.of("kubernetes-pki");
        };
    }
}
