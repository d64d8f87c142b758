package dev.quorate.session.passphrase;

import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.session.SecretFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gets passphrases from unlocked keys, a file, the environment or a prompt. */
public final class Passphrases {

    private final Map<String, String> environment;
    private final AuthorityKeyring keyring;

    public Passphrases(Map<String, String> environment, AuthorityKeyring keyring) {
        this.environment = Map.copyOf(environment);
        this.keyring = keyring;
    }

    public AuthorityKeyring keyring() {
        return keyring;
    }

    /**
     * The store's authority. Its key is opened with the passphrase of the unlocked key, if there is one, otherwise as in
     * {@link #of}.
     */
    public CertificateAuthority authority(Invocation invocation, PkiStore store) {
        Path key = store.authorityKeyFile();
        return store.authority(
                what -> keyring.passphrase(key).orElseGet(() -> of(invocation).passphraseFor(what)));
    }

    /** Reads the passphrase from the file or the variable that the command gives, otherwise asks for it. */
    public PassphraseSource of(Invocation invocation) {
        // A step may ask on another thread, which does not know the notes of its command.
        ReplayNotes notes = ReplayNotes.current();
        return what -> given(invocation).orElseGet(() -> {
            notes.addSecretVariable(PassphraseFlags.ENVIRONMENT);
            return Passphrase.of(typed(invocation, "Passphrase for " + what + ": "));
        });
    }

    /**
     * Like {@link #of}, but uses the passphrase of an unlocked key first, and asks only once for everything that a plan signs.
     */
    public PassphraseSource once(Invocation invocation) {
        PassphraseSource source = of(invocation);
        return new Remembering(key -> keyring.passphrase(Path.of(key)).orElseGet(() -> source.passphraseFor(key)));
    }

    /** Gets a passphrase once and returns the same one from then on. */
    private static final class Remembering implements PassphraseSource {
        private final PassphraseSource source;
        private @Nullable Passphrase known;

        Remembering(PassphraseSource source) {
            this.source = source;
        }

        @Override
        public synchronized Passphrase passphraseFor(String what) {
            if (known == null) {
                known = source.passphraseFor(what);
            }
            return known.copy();
        }
    }

    /** A new passphrase, which must be typed twice unless the command gives it. */
    public Passphrase chosen(Invocation invocation, String what) {
        Passphrase chosen = given(invocation)
                .orElseGet(() -> Passphrase.of(typedTwice(invocation, SecretFlags.PASSPHRASE, "passphrase", what)));
        if (chosen.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, "the passphrase is empty", "enter a passphrase, or do not encrypt the key");
        }
        return chosen;
    }

    /** A new password of {@code user}, which must be typed twice unless {@link NewPasswordFlags} give it. */
    public String newPassword(Invocation invocation, String user) {
        char[] password = SecretFlags.NEW_PASSWORD
                .of(invocation, environment)
                .map(SecretFlags.Given::secret)
                .orElseGet(() -> typedTwice(invocation, SecretFlags.NEW_PASSWORD, "password", user));
        if (password.length == 0) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, "the password is empty", "enter a password; nothing was changed");
        }
        return new String(password);
    }

    private static char[] typed(Invocation invocation, String prompt) {
        return ReplayNotes.unnoted(() -> invocation.readSecret(prompt));
    }

    private static char[] typedTwice(Invocation invocation, SecretFlags flags, String kind, String what) {
        ReplayNotes.current().addSecretVariable(flags.variable());
        char[] first = typed(invocation, "New " + kind + " for " + what + ": ");
        char[] second = typed(invocation, "Enter it again: ");
        if (!Arrays.equals(first, second)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the two " + kind + "s do not match",
                    "enter the same text twice; nothing was changed");
        }
        return first;
    }

    private Optional<Passphrase> given(Invocation invocation) {
        return SecretFlags.PASSPHRASE
                .file(invocation)
                .map(SecretFile::passphrase)
                .or(() ->
                        SecretFlags.PASSPHRASE.of(invocation, environment).map(given -> Passphrase.of(given.secret())));
    }
}
