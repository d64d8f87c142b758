package dev.quorate.adapter.remote;

import java.nio.file.Path;

/** A small file to write. */
public record NewFile(Path path, byte[] content, FileAccess access) {}
