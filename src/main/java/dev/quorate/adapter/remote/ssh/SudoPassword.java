package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One sudo password of one user, and what the hosts have said about it. A few failed attempts lock an account, and hosts may count
 * them together. So only one host gets the password until one has accepted it, and a host that has rejected it does not get it again.
 */
final class SudoPassword {

    /** After this time, pam_faillock has by default forgotten an attempt. The password may have become right in the meantime. */
    static final Duration REJECTION_TIME = Duration.ofMinutes(15);

    private final char[] secret;
    private final ReentrantLock first = new ReentrantLock();
    private final Map<String, ReentrantLock> turns = new ConcurrentHashMap<>();
    private final Map<String, Long> rejectedAtNanos = new ConcurrentHashMap<>();
    private volatile boolean accepted;

    SudoPassword(char[] secret) {
        this.secret = secret.clone();
    }

    /** Gives the password to sudo once. */
    @FunctionalInterface
    interface Attempt {

        /** @throws RejectedException if sudo has asked for the password, and has not run the command */
        HostProcess with(char[] secret) throws IOException, InterruptedException;
    }

    /** sudo has rejected the password, just now or earlier. */
    static final class RejectedException extends NoShellException {

        private final String host;
        private final String printed;

        RejectedException(String host, String printed) {
            super("sudo for %s rejected the password".formatted(host));
            this.host = host;
            this.printed = printed;
        }

        String host() {
            return host;
        }

        /** What sudo said; empty if it was not asked again. */
        String printed() {
            return printed;
        }
    }

    /** Runs {@code attempt} when it is the turn of {@code host}. */
    HostProcess offer(String host, Attempt attempt) throws IOException, InterruptedException {
        first.lockInterruptibly();
        try {
            if (!accepted) {
                return once(host, attempt);
            }
        } finally {
            first.unlock();
        }
        ReentrantLock turn = turns.computeIfAbsent(host, _ -> new ReentrantLock());
        turn.lockInterruptibly();
        try {
            return once(host, attempt);
        } finally {
            turn.unlock();
        }
    }

    private HostProcess once(String host, Attempt attempt) throws IOException, InterruptedException {
        Optional<String> rejecting = rejectedFor(host);
        if (rejecting.isPresent()) {
            throw new RejectedException(rejecting.get(), "");
        }
        try {
            HostProcess process = attempt.with(secret);
            accepted = true;
            return process;
        } catch (RejectedException e) {
            rejectedAtNanos.put(host, System.nanoTime());
            throw e;
        }
    }

    /** The host whose rejection keeps the password from being tried on {@code host}. */
    Optional<String> rejectedFor(String host) {
        rejectedAtNanos.values().removeIf(time -> System.nanoTime() - time > REJECTION_TIME.toNanos());
        return rejectedAtNanos.keySet().stream()
                .filter(other -> other.equals(host) || !accepted)
                .findFirst();
    }

    /** Allows another attempt. */
    void forgetRejections() {
        rejectedAtNanos.clear();
    }
}
