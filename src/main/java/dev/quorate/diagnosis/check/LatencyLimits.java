package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.Metrics.Sample;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** The durations, in seconds, above which a histogram gives a note, a warning and a blocker. */
record LatencyLimits(String histogram, double note, double warning, double blocker) {

    static final double NEVER = Double.POSITIVE_INFINITY;

    /** A duration that is above a limit. */
    record Excess(String member, Severity severity, double seconds) {

        String time() {
            return seconds < 1 ? Math.round(seconds * 1000) + " ms" : String.format(Locale.ROOT, "%.1f s", seconds);
        }

        Finding finding(String message, String remedy) {
            return new Finding(severity, new Location.Named(member), message, remedy);
        }
    }

    /** The highest limit that the {@code wanted} samples exceed. The strict limit of a note needs many observations. */
    Optional<Excess> exceeded(MemberReadings member, Predicate<Sample> wanted) {
        double seconds = member.metrics()
                .flatMap(period -> period.slowestOrSustained(histogram, wanted))
                .orElse(0.0);
        if (seconds > Math.min(warning, blocker)) {
            return Optional.of(
                    new Excess(member.name(), seconds > blocker ? Severity.BLOCKER : Severity.WARNING, seconds));
        }
        return member.metrics()
                .flatMap(period -> period.slowest(histogram, wanted))
                .filter(slowest -> slowest > note)
                .map(slowest -> new Excess(member.name(), Severity.NOTE, slowest));
    }
}
