package dev.quorate.adapter.x509;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.regex.Pattern;

/** The names of a certificate's two files in the store's folder. */
public record FileNames(String certificate, String key) {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@-]*");

    public FileNames {
        requirePlain(certificate);
        requirePlain(key);
        if (certificate.equals(key)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "certificate and key would share the file " + key,
                    "give them different names, such as {name}.crt and {name}.key");
        }
    }

    private static void requirePlain(String file) {
        if (!PLAIN.matcher(file).matches()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "\"" + file + "\" cannot name a file of the PKI",
                    "use letters, digits, dot, dash and underscore, and begin with none but a letter or digit");
        }
    }

    /** {@code NAME.crt} and {@code NAME.key}, the usual names with openssl. */
    public static FileNames crt(String name) {
        return new FileNames(name + ".crt", name + ".key");
    }

    /** {@code NAME.pem} and {@code NAME-key.pem}, the names that cfssl uses. */
    public static FileNames pem(String name) {
        return new FileNames(name + ".pem", name + "-key.pem");
    }
}
