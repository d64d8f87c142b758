package dev.quorate.adapter.x509;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Describes a certificate authority to create.
 *
 * @param pathLength maximum number of intermediate authorities below it; empty for no limit
 * @param digest used for its own signature; empty to choose one that matches the strength of the key
 */
public record AuthorityRequest(
        Subject subject,
        KeyType keyType,
        Duration validity,
        OptionalInt pathLength,
        List<AlternativeName> names,
        Distribution distribution,
        Optional<SignatureDigest> digest) {

    public static final Duration TEN_YEARS = Duration.ofDays(3650);

    public AuthorityRequest {
        names = List.copyOf(names);
    }

    /** A P-256 authority, valid for ten years, that can sign leaf certificates only. */
    public static AuthorityRequest of(Subject subject) {
        return new AuthorityRequest(
                subject, KeyType.EC_P256, TEN_YEARS, OptionalInt.of(0), List.of(), Distribution.NONE, Optional.empty());
    }
}
