package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.x509.P256Verification;
import dev.quorate.base.concurrent.Daemons;
import java.util.concurrent.atomic.AtomicBoolean;

/** Installs {@link P256Verification} while the connection is being made. A handshake that comes first is verified by the JDK. */
final class SignatureStart {

    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private SignatureStart() {}

    /** Starts that on another thread, once in a process. */
    static void begin() {
        if (!BEGUN.getAndSet(true)) {
            Daemons.start("load signatures", P256Verification::install);
        }
    }
}
