package dev.quorate.adapter.remote.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Base64;
import java.util.Optional;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.userauth.keyprovider.KeyPairWrapper;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.Resource;

/**
 * A file that is named as an identity: a private key, or the public half of a key that the agent has.
 *
 * @param state whether the private key can be used
 * @param provider gives the keys; present if {@code READY}
 * @param problem why the key cannot be used, as a clause that follows the path; empty if {@code READY}
 */
record KeyFile(Path path, State state, Optional<KeyProvider> provider, String problem) {

    private static final String OPENSSH_MAGIC = "openssh-key-v1\0";
    private static final int MAX_FILE_BYTES = 1 << 20;

    enum State {
        READY,
        /** It needs a passphrase, or the one given is wrong. */
        LOCKED,
        BROKEN
    }

    /** Supplies one passphrase and remembers whether it was asked for. */
    private static final class Finder implements PasswordFinder {
        private final char[] passphrase;
        private boolean asked;

        Finder(char[] passphrase) {
            this.passphrase = passphrase;
        }

        @Override
        public char[] reqPassword(Resource<?> resource) {
            asked = true;
            return passphrase.clone();
        }

        @Override
        public boolean shouldRetry(Resource<?> resource) {
            return false;
        }
    }

    /** @param passphrase empty for none */
    static KeyFile open(SSHClient client, Path path, char[] passphrase) {
        if (!Files.isReadable(path)) {
            return broken(path, Files.exists(path) ? "which cannot be read" : "which does not exist");
        }
        if (publicKey(path).isPresent()) {
            return broken(path, "a public key whose private key is not in the SSH agent");
        }
        if (isSecurityKey(path)) {
            return broken(path, "a security key, which needs OpenSSH or the SSH agent");
        }
        if (hasUnknownType(path)) {
            return broken(path, "a key of a type that only OpenSSH can use");
        }
        Finder finder = new Finder(passphrase);
        try {
            KeyProvider file = client.loadKeys(path.toString(), finder);
            PrivateKey secret = file.getPrivate();
            // sshj puts a certificate next to the file in the place of the key
            PublicKey key = file.getPublic() instanceof Certificate<?> signed ? signed.getKey() : file.getPublic();
            return new KeyFile(path, State.READY, Optional.of(new KeyPairWrapper(key, secret)), "");
        } catch (IOException | RuntimeException e) {
            return finder.asked
                    ? new KeyFile(path, State.LOCKED, Optional.empty(), "which needs a passphrase")
                    : broken(path, "which is not a private key (%s)".formatted(e.getMessage()));
        }
    }

    static boolean isSecurityKey(Path path) {
        return embeddedKey(path)
                .filter(key -> KeyBlobs.type(key).startsWith("sk-"))
                .isPresent();
    }

    static boolean hasUnknownType(Path path) {
        return !isSecurityKey(path)
                && embeddedKey(path)
                        .filter(key -> KeyType.fromString(KeyBlobs.type(key)) == KeyType.UNKNOWN)
                        .isPresent();
    }

    private static KeyFile broken(Path path, String problem) {
        return new KeyFile(path, State.BROKEN, Optional.empty(), problem);
    }

    /** The public key; empty if it cannot be known without a passphrase. */
    Optional<byte[]> blob() {
        try {
            return provider.isPresent()
                    ? Optional.of(KeyBlobs.of(provider.get().getPublic()))
                    : publicKey(path).or(() -> embeddedKey(path)).or(() -> publicKey(Path.of(path + ".pub")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Signs as {@link KeyAuthentication.Signer} does. */
    byte[] sign(SSHClient client, byte[] data) throws IOException {
        KeyProvider keys = provider.orElseThrow();
        Signature signature = client.getTransport()
                .getClientKeyAlgorithms(keys.getType())
                .getFirst()
                .newSignature();
        signature.initSign(keys.getPrivate());
        signature.update(data);
        return new Buffer.PlainBuffer()
                .putString(signature.getSignatureName())
                .putString(signature.encode(signature.sign()))
                .getCompactData();
    }

    /** The key or certificate in a {@code .pub} file; empty if the file is missing or is something else. */
    static Optional<byte[]> publicKey(Path file) {
        return KeyBlobs.parse(text(file));
    }

    /** OpenSSH's own format has the public key unencrypted, after the cipher, its settings and the number of keys. */
    private static Optional<byte[]> embeddedKey(Path file) {
        try {
            byte[] content = Base64.getMimeDecoder().decode(text(file).replaceAll("-----[A-Z ]+-----", ""));
            if (!new String(content, StandardCharsets.ISO_8859_1).startsWith(OPENSSH_MAGIC)) {
                return Optional.empty();
            }
            var buffer = new Buffer.PlainBuffer(content);
            buffer.rpos(OPENSSH_MAGIC.length());
            for (int field = 0; field < 3; field++) {
                buffer.readStringAsBytes();
            }
            buffer.readUInt32();
            return Optional.of(buffer.readStringAsBytes());
        } catch (Buffer.BufferException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String text(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_FILE_BYTES
                    ? Files.readString(file, StandardCharsets.ISO_8859_1)
                    : "";
        } catch (IOException e) {
            return "";
        }
    }
}
