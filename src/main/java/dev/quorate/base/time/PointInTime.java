package dev.quorate.base.time;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time in the past, as an operator types it: {@code 10:42}, {@code 2026-03-01 10:42 UTC} or {@code 20m ago}. */
public final class PointInTime {

    private static final int MAX_LENGTH = 100;
    private static final Pattern AGO = Pattern.compile("(?i)(.+) ago");
    private static final Pattern EPOCH = Pattern.compile("@(\\d{1,11})");
    private static final Pattern UNIT_WORD = Pattern.compile("(s)ec(?:ond)?s?|(m)in(?:ute)?s?|(h)(?:ou)?rs?|(d)ays?");
    private static final Pattern TIME_IN_NAME = Pattern.compile("\\d{8}T\\d{6}Z");
    private static final DateTimeFormatter TEXT = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter IN_FILE_NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String typed;
    private final BiFunction<Instant, ZoneId, Instant> instant;

    private PointInTime(String typed, BiFunction<Instant, ZoneId, Instant> instant) {
        this.typed = typed;
        this.instant = instant;
    }

    /** @throws DateTimeException if {@code text} is not a time; the message says why */
    public static PointInTime parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw ClockTime.notATime();
        }
        String words = text.replaceAll("[\\s\\p{Z}]+", " ").strip();
        if (words.equalsIgnoreCase("now")) {
            return new PointInTime(words, (now, _) -> now);
        }
        Matcher epoch = EPOCH.matcher(words);
        if (epoch.matches()) {
            Instant given = Instant.ofEpochSecond(Long.parseLong(epoch.group(1)));
            return new PointInTime(words, (_, _) -> given);
        }
        Matcher ago = AGO.matcher(words);
        if (ago.matches()) {
            Duration age = DurationText.parse(withShortUnits(ago.group(1))).orElseThrow(ClockTime::notATime);
            return new PointInTime(words, (now, _) -> now.minus(age));
        }
        if (DurationText.parse(withShortUnits(words)).isPresent()) {
            throw new DateTimeException("expected a time, not a duration; write '%s ago', including the quotes"
                    .formatted(words.replace("-", "")));
        }
        return new PointInTime(words, ClockTime.parse(words)::before);
    }

    private static String withShortUnits(String duration) {
        return UNIT_WORD
                .matcher(duration.toLowerCase(Locale.ROOT))
                .replaceAll("$1$2$3$4")
                .replace(" ", "");
    }

    /** The instant that is meant now, on this machine. */
    public Instant instant(Clock clock) {
        return instant(clock.instant(), ZoneId.systemDefault());
    }

    /**
     * @param local the zone of a time that names none
     * @throws OperatorException if the time is in the future, or is not exactly one instant in its zone
     */
    public Instant instant(Instant now, ZoneId local) {
        Instant meant = instant.apply(now, local);
        if (meant.isAfter(now)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "'%s' is in the future: the current time is %s".formatted(typed, text(now, local)),
                    "specify an earlier time, or add the time zone, for example '10:42 UTC'");
        }
        return meant;
    }

    /** {@code instant} as a part of a file name: {@code 20260301T104200Z}. */
    public static String inFileName(Instant instant) {
        return IN_FILE_NAME.format(instant);
    }

    /** The first time that {@link #inFileName} has put into {@code name}. */
    public static Optional<Instant> ofFileName(String name) {
        try {
            return TIME_IN_NAME
                    .matcher(name)
                    .results()
                    .findFirst()
                    .map(time -> IN_FILE_NAME.parse(time.group(), Instant::from));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** {@code instant} in this machine's zone, in a form that {@link #parse} accepts. */
    public static String text(Instant instant) {
        return text(instant, ZoneId.systemDefault());
    }

    static String text(Instant instant, ZoneId zone) {
        ZonedDateTime time = instant.atZone(zone);
        return TEXT.format(time) + " " + (time.getOffset().equals(ZoneOffset.UTC) ? "UTC" : time.getOffset());
    }

    @Override
    public String toString() {
        return typed;
    }

    /**
     * A date, a time of day, or both, with or without a zone.
     *
     * @param day a date, {@code today} or {@code yesterday}; empty for the last day on which it was that time
     */
    private record ClockTime(String day, LocalTime time, Optional<ZoneId> zone) {

        private static final Pattern FORM = Pattern.compile("(?i)(?<day>\\d{4}-\\d\\d-\\d\\d|today|yesterday)?[ T]?"
                + "(?:(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d(?:\\.\\d{1,9})?))?(?: ?(?<half>[ap])m\\b)?)?"
                + " ?(?<zone>[a-z+-][a-z0-9/_:+-]*)?");

        /** As in the names of snapshots. */
        private static final Pattern COMPACT = Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)");

        static DateTimeException notATime() {
            return new DateTimeException("expected a time such as 10:42, '2026-03-01 10:42:30 UTC' or '20m ago'");
        }

        /** @throws DateTimeException if {@code words} are not such a time */
        static ClockTime parse(String words) {
            Matcher form = FORM.matcher(COMPACT.matcher(words).replaceFirst("$1-$2-$3T$4:$5:$6"));
            if (!form.matches() || (form.group("day") == null && form.group("hour") == null)) {
                throw notATime();
            }
            String day = Objects.requireNonNullElse(form.group("day"), "").toLowerCase(Locale.ROOT);
            Optional<ZoneId> zone = Optional.ofNullable(form.group("zone")).map(ClockTime::zone);
            try {
                var parsed = new ClockTime(day, form.group("hour") == null ? LocalTime.MIDNIGHT : time(form), zone);
                var _ = parsed.date(LocalDateTime.of(LocalDate.EPOCH, LocalTime.MAX));
                return parsed;
            } catch (DateTimeException e) {
                throw new DateTimeException("invalid date or time", e);
            }
        }

        private static LocalTime time(Matcher form) {
            int hour = Integer.parseInt(form.group("hour"));
            String half = form.group("half");
            if (half != null && hour >= 1 && hour <= 12) {
                hour = hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
            } else if (half != null) {
                throw notATime();
            }
            return LocalTime.parse(String.format(
                    Locale.ROOT,
                    "%02d:%s:%s",
                    hour,
                    form.group("minute"),
                    Objects.requireNonNullElse(form.group("second"), "00")));
        }

        /** Abbreviations such as CST and IST stand for several zones, so only those of UTC are accepted. */
        private static ZoneId zone(String word) {
            String upper = word.toUpperCase(Locale.ROOT);
            try {
                if (word.contains("/")) {
                    return ZoneId.of(word);
                }
                return ZoneOffset.of(upper.matches("UTC|GMT") ? "Z" : upper.replaceFirst("^(UTC|GMT)", ""));
            } catch (DateTimeException e) {
                throw new DateTimeException(
                        "unknown time zone " + word + "; expected a zone such as UTC, +01:00 or Europe/Berlin", e);
            }
        }

        /** @throws OperatorException if a change of the clocks skipped or repeated this time */
        Instant before(Instant now, ZoneId local) {
            ZoneId where = zone.orElse(local);
            LocalDateTime meant = date(LocalDateTime.ofInstant(now, where)).atTime(time);
            List<ZoneOffset> offsets = where.getRules().getValidOffsets(meant);
            if (offsets.size() == 1) {
                return meant.toInstant(offsets.getFirst());
            }
            String what = "%s %s in %s, because the clocks were changed"
                    .formatted(
                            meant.toString().replace('T', ' '),
                            offsets.isEmpty() ? "did not exist" : "occurred twice",
                            where);
            ZoneOffset earlier = where.getRules().getOffset(meant);
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    what,
                    "specify the UTC offset, for example '%s'".formatted(meant.atOffset(earlier)));
        }

        private LocalDate date(LocalDateTime now) {
            LocalDate today = now.toLocalDate();
            return switch (day) {
                case "" -> time.isAfter(now.toLocalTime()) ? today.minusDays(1) : today;
                case "today" -> today;
                case "yesterday" -> today.minusDays(1);
                default -> LocalDate.parse(day);
            };
        }
    }
}
