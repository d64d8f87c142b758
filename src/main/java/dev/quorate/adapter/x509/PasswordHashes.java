package dev.quorate.adapter.x509;

import java.nio.charset.StandardCharsets;
import org.bouncycastle.crypto.DataLengthException;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** The bcrypt hashes that etcd stores for the passwords of its users. */
public final class PasswordHashes {

    private PasswordHashes() {}

    /** False if {@code hash} is empty, as for a user without a password, or is not a bcrypt hash. */
    public static boolean matches(String hash, String password) {
        try {
            return OpenBSDBCrypt.checkPassword(hash, password.getBytes(StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | DataLengthException | IndexOutOfBoundsException _) {
            return false;
        }
    }
}
