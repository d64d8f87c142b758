package dev.quorate.base.time;

import java.time.Duration;
import java.util.Locale;

/** Formats durations for the operator. */
public final class DurationText {

    private DurationText() {}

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
