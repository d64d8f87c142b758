package dev.quorate.base.time;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Durations as the operator reads and types them. */
public final class DurationText {

    private static final Pattern DAYS = Pattern.compile("(?:(\\d{1,6})y)?(?:(\\d{1,6})d)?");

    private DurationText() {}

    /** A duration in Go's format ({@code 1h30m}, {@code 1.5s}), which may begin with years and days ({@code 30d}); empty for other text. */
    public static Optional<Duration> parse(String word) {
        Matcher days = DAYS.matcher(word);
        if (!days.lookingAt() || days.end() == 0) {
            return GoDuration.parse(word);
        }
        Duration whole = Duration.ofDays(365 * number(days.group(1)) + number(days.group(2)));
        String rest = word.substring(days.end());
        return rest.isEmpty() ? Optional.of(whole) : GoDuration.parse(rest).map(whole::plus);
    }

    private static long number(@Nullable String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }

    /** Whole seconds, and at least one. A plain number is days, as in openssl's {@code -days}. */
    public static Optional<Duration> period(String word) {
        return parse(word.matches("\\d+") ? word + "d" : word)
                .filter(length -> length.isPositive() && length.toNanosPart() == 0);
    }

    /** An age, rounded down to one unit: {@code 45s}, {@code 90m}, {@code 30h}, {@code 3d}. */
    public static String rough(Duration age) {
        if (age.toDays() >= 2) {
            return age.toDays() + "d";
        }
        if (age.toHours() >= 2) {
            return age.toHours() + "h";
        }
        return age.toMinutes() >= 2 ? age.toMinutes() + "m" : age.toSeconds() + "s";
    }

    /** {@code 30d} for whole days, otherwise as in {@code 36h} or {@code 1h30m}. */
    public static String text(Duration length) {
        boolean wholeDays = !length.isZero() && length.equals(Duration.ofDays(length.toDays()));
        return wholeDays ? length.toDays() + "d" : GoDuration.brief(length);
    }

    /** Seconds with one decimal, for a time that was measured: {@code 2.5 s}. */
    public static String seconds(Duration took) {
        return String.format(Locale.ROOT, "%.1f s", took.toMillis() / 1000.0);
    }
}
