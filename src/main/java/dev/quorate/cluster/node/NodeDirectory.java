package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The wanted state of a directory on a host.
 *
 * @param shared whether others use it too: it is created if it is missing, but left unchanged if it exists
 */
public record NodeDirectory(Path path, FileAccess access, boolean shared) {

    /** System directories, which are neither created nor changed. */
    static final Set<Path> SYSTEM = Stream.of(
                    "/",
                    "/etc",
                    "/etc/default",
                    "/etc/sysconfig",
                    "/etc/pki",
                    "/etc/ssl",
                    "/etc/profile.d",
                    "/opt",
                    "/srv",
                    "/usr",
                    "/usr/local",
                    "/usr/local/etc",
                    "/var",
                    "/var/lib")
            .map(Path::of)
            .collect(Collectors.toUnmodifiableSet());

    private static final int OF_OWNER = 0700;
    private static final int OF_GROUP = 0070;

    public static NodeDirectory own(Path path, FileAccess access) {
        return new NodeDirectory(path, access, false);
    }

    public static NodeDirectory shared(Path path) {
        return new NodeDirectory(path, FileAccess.PROGRAM, true);
    }

    /** The same directory, but its owner and mode stay if the wanted owner can use it as it is. */
    public NodeDirectory asShared() {
        return new NodeDirectory(path, access, true);
    }

    /** Whether the existing directory with {@code facts} needs no change. */
    public boolean accepts(FileFacts facts) {
        return shared ? access.owner().map(user -> isWritable(facts, user)).orElse(true) : access.heldBy(facts);
    }

    private static boolean isWritable(FileFacts facts, FileAccess.Owner user) {
        return user.user().equals("root")
                || (facts.owner().user().equals(user.user()) && (facts.mode() & OF_OWNER) == OF_OWNER)
                || (facts.owner().group().equals(user.group()) && (facts.mode() & OF_GROUP) == OF_GROUP);
    }

    @Override
    public String toString() {
        return path + " (" + access + ")";
    }
}
