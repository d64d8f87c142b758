package dev.quorate.base.time;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations as Go does, and therefore etcd. */
public final class GoDuration {

    private static final long SECOND = 1_000_000_000L;
    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d*)?|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)");
    private static final int MAX_LENGTH = 200;

    private GoDuration() {}

    /**
     * Parses what Go's {@code time.ParseDuration} accepts, such as {@code 1h30m}, {@code 1.5s} or {@code 0}; empty for anything
     * else.
     */
    public static Optional<Duration> parse(String text) {
        boolean signed = text.startsWith("-") || text.startsWith("+");
        String digits = signed ? text.substring(1) : text;
        if (digits.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        if (digits.isEmpty() || digits.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        Matcher part = PART.matcher(digits);
        BigInteger nanoseconds = BigInteger.ZERO;
        int position = 0;
        while (position < digits.length()) {
            if (!part.find(position) || part.start() != position) {
                return Optional.empty();
            }
            nanoseconds = nanoseconds.add(nanoseconds(part.group(1), part.group(2)));
            position = part.end();
        }
        return ofNanoseconds(text.startsWith("-") ? nanoseconds.negate() : nanoseconds);
    }

    /** Does without {@code BigDecimal}, whose initialization would add 12 ms to every start. */
    private static BigInteger nanoseconds(String number, String unit) {
        int places = number.contains(".") ? number.length() - number.indexOf('.') - 1 : 0;
        return new BigInteger(number.replace(".", ""))
                .multiply(nanosecondsIn(unit))
                .divide(BigInteger.TEN.pow(places));
    }

    private static BigInteger nanosecondsIn(String unit) {
        return BigInteger.valueOf(
                switch (unit) {
                    case "ns" -> 1;
                    case "ms" -> 1_000_000;
                    case "s" -> SECOND;
                    case "m" -> 60 * SECOND;
                    case "h" -> 3600 * SECOND;
                    default -> 1_000;
                });
    }

    /** Like Go's, a duration is limited to about 292 years. */
    private static Optional<Duration> ofNanoseconds(BigInteger nanoseconds) {
        return nanoseconds.abs().compareTo(BigInteger.valueOf(Long.MAX_VALUE)) > 0
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(nanoseconds.longValue()));
    }

    /** As one would type it: {@code 10m} where {@link #text} has {@code 10m0s}. */
    public static String brief(Duration duration) {
        return text(duration).replace("µ", "u").replaceFirst("(?<=m)0s$", "").replaceFirst("(?<=h)0m$", "");
    }

    /** As Go's {@code time.Duration} prints it: {@code 3.004749ms}, {@code 1m0.5s}, {@code 1h0m0s}. */
    public static String text(Duration duration) {
        long nanoseconds = duration.toNanos();
        if (nanoseconds < 0) {
            return "-" + text(duration.negated());
        }
        if (nanoseconds == 0) {
            return "0s";
        }
        if (nanoseconds < 1_000) {
            return nanoseconds + "ns";
        }
        if (nanoseconds < 1_000_000) {
            return decimal(nanoseconds, 3) + "µs";
        }
        if (nanoseconds < SECOND) {
            return decimal(nanoseconds, 6) + "ms";
        }
        return seconds(nanoseconds);
    }

    private static String seconds(long nanoseconds) {
        long minutes = nanoseconds / (60 * SECOND);
        String seconds = decimal(nanoseconds % (60 * SECOND), 9) + "s";
        if (minutes == 0) {
            return seconds;
        }
        if (minutes < 60) {
            return minutes + "m" + seconds;
        }
        return minutes / 60 + "h" + minutes % 60 + "m" + seconds;
    }

    private static String decimal(long value, int places) {
        BigDecimal number = BigDecimal.valueOf(value, places);
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }
}
