package dev.quorate.adapter.remote.ssh;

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

    private final SshHop stop;
    private final KnownHosts known;
    private volatile @Nullable HostKey seen;

    HostKeyCheck(SshHop stop, KnownHosts known) {
        this.stop = stop;
        this.known = known;
    }

    @Override
    public boolean verify(String hostname, int port, PublicKey key) {
        HostKey shown = HostKey.of(key);
        seen = shown;
        return switch (known.judge(stop.place(), shown)) {
            case KnownHosts.Match.Known _ -> true;
            case KnownHosts.Match.Unknown _ -> stop.acceptNew() && accepted(shown);
            case KnownHosts.Match.Changed _, KnownHosts.Match.Revoked _ -> false;
        };
    }

    private boolean accepted(HostKey shown) {
        known.add(stop.place(), shown);
        return true;
    }

    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        return known.algorithms(stop.place());
    }

    /** The key the server presented; empty if the handshake did not get that far. */
    Optional<HostKey> seen() {
        return Optional.ofNullable(seen);
    }
}
