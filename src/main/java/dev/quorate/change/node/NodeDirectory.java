package dev.quorate.change.node;

import dev.quorate.adapter.remote.FileAccess;
import java.nio.file.Path;

/**
 * The wanted state of a directory on a host.
 *
 * @param shared whether others use it too: it is created if it is missing, but left unchanged if it exists
 */
public record NodeDirectory(Path path, FileAccess access, boolean shared) {

    public static NodeDirectory own(Path path, FileAccess access) {
        return new NodeDirectory(path, access, false);
    }

    public static NodeDirectory shared(Path path) {
        return new NodeDirectory(path, FileAccess.PROGRAM, true);
    }

    @Override
    public String toString() {
        return path + " (" + access + ")";
    }
}
