package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.util.List;

/** The key a host presented, and what is known about that host. */
public final class SeenHostKey {

    private final SshHop stop;
    private final HostKey key;
    private final KnownHosts known;

    SeenHostKey(SshHop stop, HostKey key, KnownHosts known) {
        this.stop = stop;
        this.key = key;
        this.known = known;
    }

    /** Whether a key is known. */
    public enum Standing {
        KNOWN,
        UNKNOWN,
        CHANGED,
        REVOKED
    }

    /** The operator's name for the host. */
    public String host() {
        return stop.name();
    }

    /** {@code host} or {@code [host]:port}. */
    public String place() {
        return stop.place();
    }

    public HostKey key() {
        return key;
    }

    public Standing standing() {
        return switch (known.judge(stop.place(), key)) {
            case KnownHosts.Match.Known _ -> Standing.KNOWN;
            case KnownHosts.Match.Unknown _ -> Standing.UNKNOWN;
            case KnownHosts.Match.Changed _ -> Standing.CHANGED;
            case KnownHosts.Match.Revoked _ -> Standing.REVOKED;
        };
    }

    /** @throws OperatorException if the key has changed or is revoked, naming file and line */
    public void refuseContradiction() {
        Failure failure = switch (known.judge(stop.place(), key)) {
            case KnownHosts.Match.Changed changed -> HostKeyMessages.changed(stop, key, changed);
            case KnownHosts.Match.Revoked revoked -> HostKeyMessages.revoked(stop, key, revoked);
            case KnownHosts.Match.Known _, KnownHosts.Match.Unknown _ -> null;
        };
        if (failure != null) {
            throw new OperatorException(failure);
        }
    }

    /** The file {@link #remember} writes to. */
    public Path file() {
        return stop.knownHosts().getFirst();
    }

    /** Adds the key to the known hosts. */
    public void remember() {
        known.add(stop.place(), key);
    }

    /** The keys in {@code keys} that nobody has accepted yet. */
    public static List<SeenHostKey> unknown(List<SeenHostKey> keys) {
        return keys.stream().filter(each -> each.standing() == Standing.UNKNOWN).toList();
    }
}
