package dev.quorate.adapter.remote.ssh;

import java.time.Duration;

/**
 * Time limits of SSH connections.
 *
 * @param connect how long to wait for an answer of the server
 * @param keepAlive the interval between keep-alive requests; three without an answer end the connection. At least one second;
 *     sshj ignores fractions of a second
 */
public record SshLimits(Duration connect, Duration keepAlive) {

    public static final SshLimits DEFAULT = new SshLimits(Duration.ofSeconds(5), Duration.ofSeconds(4));

    public SshLimits {
        if (keepAlive.toSeconds() < 1) {
            throw new IllegalArgumentException("no whole second between two questions: " + keepAlive);
        }
    }

    /**
     * The limit for a whole handshake, from connecting to the agreed keys; each answer in it has the limit {@link #connect}.
     */
    Duration handshake() {
        return connect.multipliedBy(2);
    }
}
