package dev.quorate.feature.observe.doctor.reading;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A certificate that a member uses.
 *
 * @param file on the member's host; empty for the certificate that the member presents to clients
 */
public record KnownCertificate(String member, Optional<Path> file, Instant expires) {}
