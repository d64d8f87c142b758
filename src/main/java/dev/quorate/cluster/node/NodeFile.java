package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.FileAccess;
import java.nio.file.Path;

/**
 * A file that is copied unchanged from the operator's machine to a host.
 *
 * @param source on the operator's machine
 * @param target on the host
 */
public record NodeFile(Path source, Path target, FileAccess access) {}
