package dev.quorate.adapter.x509;

/** Provides the passphrase of an encrypted key, for example from a prompt, a file, the environment or an unlocked key. */
@FunctionalInterface
public interface PassphraseSource {

    /** @param what the encrypted key, as shown to the operator */
    Passphrase passphraseFor(String what);
}
