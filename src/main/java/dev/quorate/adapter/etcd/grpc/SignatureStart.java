package dev.quorate.adapter.etcd.grpc;

import dev.quorate.base.concurrent.Daemons;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets the JDK get ready to verify signatures while the connection is being made. Before it verifies the first one with a
 * P-256 key, it computes a table for 100 ms.
 */
final class SignatureStart {

    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private SignatureStart() {}

    /** Verifies a signature with the key of {@code authority} on another thread, once in a process. */
    static void begin(X509Certificate authority) {
        if (!BEGUN.getAndSet(true)) {
            Daemons.start("load signatures", () -> verifiesItself(authority));
        }
    }

    private static boolean verifiesItself(X509Certificate authority) {
        try {
            authority.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
