package dev.quorate.feature.admin.hosts;

import dev.quorate.base.environment.SmallFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A public key as in {@code authorized_keys}.
 *
 * @param text type, key and comment, in one line
 */
record PublicKey(Path file, String text) {

    private static final List<String> DEFAULT = List.of("id_ed25519.pub", "id_ecdsa.pub", "id_rsa.pub");
    private static final Pattern FORM = Pattern.compile("(ssh|ecdsa|sk)-[a-z0-9@.-]+ [A-Za-z0-9+/=]{16,}( [^\\n]*)?");

    /**
     * @param named the file of the public key, or of the private key next to it; empty for the first default file
     * @param home the operator's home directory
     */
    static PublicKey find(Optional<Path> named, Path home) {
        Path file = named.map(PublicKey::meant)
                .orElseGet(() -> DEFAULT.stream()
                        .map(name -> home.resolve(".ssh").resolve(name))
                        .filter(Files::isReadable)
                        .findFirst()
                        .orElseThrow(PublicKey::none));
        String text = text(file).strip();
        if (FORM.matcher(text).matches()) {
            return new PublicKey(file, text);
        }
        if (isPrivate(text)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    file + " is a private key, which must not be copied to other machines",
                    "specify the public key, or create it with: ssh-keygen -y -f %1$s >%1$s.pub".formatted(file));
        }
        throw OperatorException.of(
                ExitCode.INVALID_INPUT, file + " is not a public key", "specify a file whose name ends in .pub");
    }

    /** If the file is a private key, the public key next to it is meant. */
    private static Path meant(Path file) {
        Path beside = Path.of(file + ".pub");
        return Files.isReadable(beside) && isPrivate(text(file)) ? beside : file;
    }

    private static boolean isPrivate(String text) {
        return text.contains("PRIVATE KEY-----");
    }

    private static String text(Path file) {
        try {
            return TextFile.decode(SmallFile.read(file));
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "cannot read the public key " + file,
                    "create the public key from the private key: ssh-keygen -y -f KEY");
        }
    }

    private static OperatorException none() {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "there is no public key in ~/.ssh",
                "create a key pair with 'ssh-keygen -t ed25519', or specify a public key with --public-key");
    }
}
