package dev.quorate.adapter.remote;

import java.util.Optional;

/**
 * The metadata of something on a host, with its checksum.
 *
 * @param sha256 empty unless it is a regular file
 */
public record SummedFile(FileFacts facts, Optional<String> sha256) {}
