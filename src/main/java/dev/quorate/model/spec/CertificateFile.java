package dev.quorate.model.spec;

import java.nio.file.Path;

/**
 * A file in the operator's certificate store that is copied to the host of a member.
 *
 * @param stored its name in the store
 * @param target its path on the host
 * @param secret whether it is a private key
 */
public record CertificateFile(String stored, Path target, boolean secret) {}
