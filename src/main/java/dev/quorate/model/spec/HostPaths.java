package dev.quorate.model.spec;

import java.nio.file.Path;

/** Paths on a host whose root is a directory of this machine. */
final class HostPaths {

    private HostPaths() {}

    /** Where {@code path} is on this machine: {@code /var/lib/etcd} becomes {@code ROOT/var/lib/etcd}. */
    static Path below(Path root, Path path) {
        return path.isAbsolute() ? root.resolve(Path.of("/").relativize(path)) : path;
    }

    /** Like {@link #below(Path, Path)} if {@code text} is an absolute path; otherwise {@code text} is returned unchanged. */
    static String below(Path root, String text) {
        return text.startsWith("/") ? below(root, Path.of(text)).toString() : text;
    }
}
