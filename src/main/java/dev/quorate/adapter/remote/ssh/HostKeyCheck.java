package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.FailureException;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the key a server presents, and keeps it for the question or error message. It does not ask the operator, because the
 * connection would time out meanwhile.
 */
final class HostKeyCheck implements HostKeyVerifier {

    private final TrustedKeys trusted;
    private final List<String> algorithms;
    private final boolean acceptNew;
    private volatile @Nullable PresentedKey seen;
    private volatile @Nullable HostKey accepted;

    /** @param algorithms those to ask the server for first */
    HostKeyCheck(TrustedKeys trusted, List<String> algorithms, boolean acceptNew) {
        this.trusted = trusted;
        this.algorithms = algorithms;
        this.acceptNew = acceptNew;
    }

    /** A connection outlives the certificate that it began with: when it renews its keys, the host key must only be the same. */
    @Override
    public boolean verify(String hostname, int port, PublicKey key) {
        PresentedKey presented = new PresentedKey(key);
        if (accepted != null) {
            return presented.key().equals(accepted);
        }
        seen = presented;
        if (!accepts(presented)) {
            return false;
        }
        accepted = presented.key();
        return true;
    }

    /** This runs on a thread of sshj. Whoever connects checks a refused key again, and so meets the same failure. */
    private boolean accepts(PresentedKey presented) {
        try {
            SeenHostKey checked = trusted.check(presented);
            if (acceptNew && checked.standing() == SeenHostKey.Standing.UNKNOWN) {
                checked.remember();
                return true;
            }
            return checked.standing() == SeenHostKey.Standing.KNOWN;
        } catch (FailureException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        return algorithms;
    }

    /** The key the server presented; empty if the handshake did not get that far. */
    Optional<PresentedKey> seen() {
        return Optional.ofNullable(seen);
    }

    boolean refused() {
        return seen != null && accepted == null;
    }
}
