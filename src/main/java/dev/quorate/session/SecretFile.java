package dev.quorate.session;

import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.base.environment.NamedFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a secret from the first line of a file, whichever editor has saved it. */
public final class SecretFile {

    private static final int MAX_LENGTH = 4096;

    private SecretFile() {}

    /**
     * The first line of {@code path}.
     *
     * @param what the kind of secret, for errors: {@code passphrase}
     * @throws OperatorException if the file cannot be read, or its first line is empty, too long or not text
     */
    public static char[] firstLine(String what, Path path) {
        return decoded(what, path, start(what, path));
    }

    /** The passphrase in {@code path}. It also opens the keys that release 1.1 has encrypted with the undecoded bytes of that file. */
    public static Passphrase passphrase(Path path) {
        byte[] bytes = start("passphrase", path);
        String undecoded = line(new String(bytes, StandardCharsets.UTF_8));
        return Passphrase.orEarlier(() -> decoded("passphrase", path, bytes), undecoded.toCharArray());
    }

    private static byte[] start(String what, Path path) {
        try (InputStream in = NamedFile.open(path)) {
            return in.readNBytes(MAX_LENGTH);
        } catch (IOException e) {
            String why = e instanceof NoSuchFileException ? "the file does not exist" : "the file is not readable";
            throw OperatorException.of(ExitCode.IO, "cannot read the %s file %s: %s".formatted(what, path, why), e);
        }
    }

    private static char[] decoded(String what, Path path, byte[] bytes) {
        String text = new String(TextFile.asUtf8(bytes), StandardCharsets.UTF_8);
        String line = line(text);
        if (line.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the %s file %s %s"
                            .formatted(what, path, text.isEmpty() ? "is empty" : "begins with an empty line"),
                    "write the %s on the first line of the file".formatted(what));
        }
        if (line.length() == text.length() && bytes.length == MAX_LENGTH) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the first line of %s is longer than %d bytes, which is too long for a %s"
                            .formatted(path, MAX_LENGTH, what));
        }
        if (line.contains("\ufffd") || line.contains("\0")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the %s file %s is not UTF-8 or UTF-16 text".formatted(what, path),
                    "save it as UTF-8");
        }
        return line.toCharArray();
    }

    private static String line(String text) {
        return text.lines().findFirst().orElse("");
    }
}
