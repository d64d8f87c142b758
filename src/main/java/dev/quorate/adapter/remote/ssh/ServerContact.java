package dev.quorate.adapter.remote.ssh;

import java.util.Optional;
import net.schmizz.sshj.SSHClient;

/**
 * The result of a handshake.
 *
 * @param client empty if the key was refused, or if only the system's ssh shares algorithms with the server
 */
record ServerContact(PresentedKey key, boolean trusted, Optional<SSHClient> client) {

    void hangUp() {
        client.ifPresent(SshHandshake::close);
    }
}
