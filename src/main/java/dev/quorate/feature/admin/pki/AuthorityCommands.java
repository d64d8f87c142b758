package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.Passphrases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Commands on the certificate authority: {@code pki init}, {@code unlock} and {@code lock}. */
record AuthorityCommands(Stores stores, Passphrases passphrases) implements CommandGroup {

    static final Flag<Optional<Subject>> SUBJECT = Flag.optional(
            "subject", PkiValues.SUBJECT, "subject of the CA, such as /C=CA/O=etcd/CN=etcd CA (default: CN=etcd CA)");
    static final Flag<KeyType> KEY_TYPE =
            Flag.value("key-type", PkiValues.KEY_TYPE, KeyType.EC_P256, "type of the key");
    static final Flag<Duration> DAYS = Flag.value(
            "days", PkiValues.PERIOD, AuthorityRequest.TEN_YEARS, "validity period, such as 7305, 7305d or 43800h");
    static final Flag<PkiValues.PathLength> PATH_LENGTH = Flag.value(
            "path-length",
            PkiValues.PATH_LENGTH,
            new PkiValues.PathLength(OptionalInt.of(0)),
            "maximum number of intermediate CAs below this CA, or any");
    static final Flag<List<AlternativeName>> NAMES =
            Flag.list("san", PkiValues.NAME, "alternative names for the CA certificate (not normally needed)");
    static final Flag<Optional<Path>> FROM = Flag.optional(
            "from", PkiValues.FILE, "reads the subject and key type from a cfssl or openssl request file");
    static final Flag<Boolean> ENCRYPT =
            Flag.bool("encrypt", "encrypts the key with a passphrase; prompts for it unless it is specified");
    static final Flag<String> CERTIFICATE_FILE =
            Flag.value("certificate-file", ValueTypes.TEXT, "ca.crt", "name of the certificate file");
    static final Flag<String> KEY_FILE = Flag.value("key-file", ValueTypes.TEXT, "ca.key", "name of the key file");
    private static final Flag<Boolean> REPLACE =
            Flag.bool("replace", "replaces the existing CA; the old CA is moved aside");
    private static final Flag<Duration> FOR = Flag.value(
            "for", ValueTypes.DURATION, Duration.ofMinutes(15), "how long this console keeps the key unlocked");

    private static final String INIT_DETAILS = """
        The CA key is stored in the PKI directory, and only you can read it. Use --encrypt to protect it with a passphrase.
        Settings that you do not specify are read from the cluster file, if there is one.

          pki init --subject "/O=Example/CN=etcd CA" --key-type ec-p384 --days 7305 --encrypt
        """;

    @Override
    public List<CommandSpec> commands() {
        return List.of(init(), unlock(), lock());
    }

    private CommandSpec init() {
        return CommandSpec.named("pki init", "Creates a certificate authority (CA)")
                .group(CertificateCommands.GROUP)
                .longRunning()
                .details(INIT_DETAILS)
                .effect(Effect.WRITES)
                .flags(PkiFlags.DIRECTORY, PkiFlags.CLUSTER_FILE, SUBJECT, KEY_TYPE, DAYS, PATH_LENGTH, NAMES, FROM)
                .flags(PkiFlags.REVOCATION_URLS, PkiFlags.ISSUER_URLS, PkiFlags.RESPONDER_URLS, PkiFlags.DIGEST)
                .flags(ENCRYPT, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                .flags(CERTIFICATE_FILE, KEY_FILE, REPLACE)
                .runs(this::init);
    }

    private void init(Invocation invocation) {
        PkiStore store = stores.of(invocation);
        NewAuthority wanted = new NewAuthority(invocation, inFile(invocation).orElse(NewAuthority.DEFAULT));
        wanted.requireRoom(store, invocation.get(REPLACE));
        if (invocation.dryRun()) {
            invocation.print(wanted.preview(store));
            return;
        }
        Optional<Passphrase> passphrase =
                wanted.encrypted() ? Optional.of(passphrases.chosen(invocation, "the CA key")) : Optional.empty();
        CertificateAuthority made = store.createAuthority(wanted.request(), wanted.files(), passphrase);
        wanted.notes().forEach(invocation::note);
        invocation.print(AuthorityViews.of(store, made.certificate()));
    }

    private Optional<AuthorityRequest> inFile(Invocation invocation) {
        return stores.clusterSpec(invocation)
                .map(spec -> spec.certificates().authority().request());
    }

    private CommandSpec unlock() {
        return CommandSpec.named("pki unlock", "Keeps the CA key unlocked in this console for a limited time")
                .example("pki unlock --for 10m")
                .group(CertificateCommands.GROUP)
                .flags(PkiFlags.DIRECTORY, FOR, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                .runs(this::unlock);
    }

    private void unlock(Invocation invocation) {
        PkiStore store = stores.withAuthority(invocation);
        if (!isProtected(invocation, store)) {
            return;
        }
        Path key = store.authorityKeyFile();
        try (Passphrase passphrase = passphrases.of(invocation).passphraseFor(key.toString())) {
            store.authority(what -> passphrase.copy());
            Instant until = passphrases.keyring().unlock(key, passphrase, invocation.get(FOR));
            invocation.note("the CA key is unlocked in this console until " + until.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /** Warns if the key has no passphrase. That is no error, because a script may unlock every key before it uses it. */
    private static boolean isProtected(Invocation invocation, PkiStore store) {
        Path key = store.authorityKeyFile();
        if (!Files.exists(key) || PemFiles.isEncryptedKey(key)) {
            return true;
        }
        invocation.note(
                "warning: the CA key has no passphrase, so it cannot be locked or unlocked; anyone who can read " + key
                        + " can use it");
        return false;
    }

    private CommandSpec lock() {
        return CommandSpec.named("pki lock", "Locks the CA key again and forgets its passphrase")
                .example("pki lock")
                .group(CertificateCommands.GROUP)
                .flags(PkiFlags.DIRECTORY)
                .runs(this::lock);
    }

    private void lock(Invocation invocation) {
        PkiStore store = stores.withAuthority(invocation);
        boolean was = passphrases.keyring().lock(store.authorityKeyFile());
        if (isProtected(invocation, store)) {
            invocation.note(was ? "the CA key is locked" : "the CA key was not unlocked");
        }
    }
}
