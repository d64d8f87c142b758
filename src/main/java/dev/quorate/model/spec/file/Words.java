package dev.quorate.model.spec.file;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.base.environment.UserHome;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of values that several settings have. */
final class Words {

    private static final String HOME = UserHome.ofThisProcess().toString();
    private static final Pattern NOT_A_FILE = Pattern.compile("-.*|.*/|(?:.*/)?\\.{1,2}(?:/.*)?|.*[\"'\\\\$%`].*");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
    private static final Pattern MILLISECONDS = Pattern.compile("(\\d{1,9})ms");
    private static final Pattern OCTAL = Pattern.compile("0?o?[0-7]{3}");
    private static final Pattern OWNER = Pattern.compile("([A-Za-z_][A-Za-z0-9_.-]*)(?::([A-Za-z_][A-Za-z0-9_.-]*))?");

    static final WordFormat<String> TEXT = WordFormat.where(_ -> true, "");
    static final WordFormat<Boolean> TRUTH = new WordFormat<>(Words::truth, "use true or false", String::valueOf);
    static final WordFormat<Integer> PORT = WordFormat.of(
            word -> number(word).filter(port -> port >= 1 && port <= 65_535), "specify a port from 1 to 65535");
    static final WordFormat<Path> ABSOLUTE_PATH =
            WordFormat.of(word -> path(word).filter(Path::isAbsolute), "specify an absolute path such as /etc/etcd");
    static final WordFormat<String> ACCOUNT =
            WordFormat.matching("[A-Za-z_][A-Za-z0-9_.-]*\\$?", "write the name of a user or a group");

    /** A file on the hosts, relative to the certificate directory unless absolute. */
    static final WordFormat<String> NODE_FILE = WordFormat.where(
            NOT_A_FILE.asMatchPredicate().negate(), "specify a file name such as server.crt, or an absolute path");

    static final WordFormat<Duration> DELAY = new WordFormat<>(
            Words::delay,
            "specify a duration such as 5s or 2m; a number without a unit means seconds",
            Words::delayText);
    static final WordFormat<Duration> PERIOD = new WordFormat<>(
            DurationText::period,
            "specify a duration such as 5s, 90d or 43800h; a number without a unit means days",
            length -> length.toHours() % 24 == 0 && length.toMinutesPart() == 0
                    ? length.toDays() + "d"
                    : delayText(length));

    private Words() {}

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static Optional<Boolean> truth(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    static Optional<Integer> number(String word) {
        return Optional.of(word).filter(text -> NUMBER.matcher(text).matches()).map(Integer::valueOf);
    }

    /** A path on this machine; {@code ~/} at its beginning stands for the home directory. */
    static Optional<Path> path(String word) {
        try {
            return Optional.of(Path.of(word.startsWith("~/") ? HOME + word.substring(1) : word));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> delay(String word) {
        if (NUMBER.matcher(word).matches()) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(word)));
        }
        Matcher milliseconds = MILLISECONDS.matcher(word);
        if (milliseconds.matches()) {
            return Optional.of(Duration.ofMillis(Long.parseLong(milliseconds.group(1))));
        }
        return word.equals("0s") ? Optional.of(Duration.ZERO) : DurationText.period(word);
    }

    static Optional<Integer> mode(String word) {
        if (!OCTAL.matcher(word).matches()) {
            return Optional.empty();
        }
        return Optional.of(Integer.parseInt(word.replace("o", ""), 8));
    }

    /** Parses {@code user:group}, or only {@code user} if the group has the same name. */
    static Optional<FileAccess.Owner> owner(String word) {
        var matcher = OWNER.matcher(word);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String group = matcher.group(2);
        return Optional.of(new FileAccess.Owner(matcher.group(1), group == null ? matcher.group(1) : group));
    }

    /** A parser that returns an empty result where {@code parser} throws an exception. */
    static <T> Function<String, Optional<T>> lenient(Function<String, T> parser) {
        return word -> {
            try {
                return Optional.of(parser.apply(word));
            } catch (OperatorException refused) {
                return Optional.empty();
            }
        };
    }

    private static String delayText(Duration length) {
        if (length.toMillisPart() > 0) {
            return length.toMillis() + "ms";
        }
        return length.toSeconds() % 3600 == 0 && !length.isZero() ? length.toHours() + "h" : length.toSeconds() + "s";
    }

    static WordFormat<OptionalInt> optional(WordFormat<Integer> number) {
        return new WordFormat<>(
                word -> number.parser().apply(word).map(OptionalInt::of),
                number.expected(),
                value -> value.isPresent() ? Integer.toString(value.getAsInt()) : "");
    }
}
