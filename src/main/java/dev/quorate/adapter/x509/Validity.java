package dev.quorate.adapter.x509;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The period in which a certificate is valid, in whole seconds. */
public record Validity(Instant notBefore, Instant notAfter) {

    /** How far in the past a certificate's validity begins, so that a host whose clock is behind accepts it at once. */
    public static final Duration BACKDATE = Duration.ofMinutes(5);

    /** The latest time that a certificate can contain (RFC 5280, 4.1.2.5). */
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

    /** A period of {@code length} that begins shortly before {@code now}. */
    public static Validity from(Instant now, Duration length) {
        Instant start = now.truncatedTo(ChronoUnit.SECONDS).minus(BACKDATE);
        if (length.compareTo(Duration.between(start, LAST)) > 0) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a validity of " + length.toDays()
                            + " days ends after the year 9999, which certificates do not support",
                    "use fewer days, such as 3650");
        }
        return new Validity(start, start.plus(length));
    }

    /** The part of this period that is within {@code issuer}: a certificate must not outlive the one that signed it. */
    Validity within(Validity issuer) {
        Instant start = notBefore.isBefore(issuer.notBefore) ? issuer.notBefore : notBefore;
        Instant end = notAfter.isAfter(issuer.notAfter) ? issuer.notAfter : notAfter;
        return new Validity(start, end);
    }

    public boolean holdsAt(Instant moment) {
        return !moment.isBefore(notBefore) && !moment.isAfter(notAfter);
    }

    /** Whole days from {@code moment} to the end; negative once it is over. */
    public long daysLeft(Instant moment) {
        return daysLeft(moment, notAfter);
    }

    /** For a certificate of which only the {@code end} is known. */
    public static long daysLeft(Instant moment, Instant end) {
        return Math.floorDiv(
                Duration.between(moment, end).toSeconds(), Duration.ofDays(1).toSeconds());
    }
}
