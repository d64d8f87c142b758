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
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats the values of a cluster file. */
final class Words {

    static final String ABSOLUTE_PATH = "specify an absolute path such as /etc/etcd";
    static final String PERIOD = "specify a duration such as 5s, 90d or 43800h; a number without a unit means days";
    static final String DELAY = "specify a duration such as 5s or 2m; a number without a unit means seconds";
    static final String PORT = "specify a port from 1 to 65535";
    static final String NODE_FILE = "specify a file name such as server.crt, or an absolute path";
    static final String TRUTH = "use true or false";

    private static final String HOME = UserHome.ofThisProcess().toString();
    private static final Pattern NOT_A_FILE = Pattern.compile("-.*|.*/|(?:.*/)?\\.{1,2}(?:/.*)?|.*[\"'\\\\$%`].*");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
    private static final Pattern MILLISECONDS = Pattern.compile("(\\d{1,9})ms");
    private static final Pattern OCTAL = Pattern.compile("0?o?[0-7]{3}");
    private static final Pattern OWNER = Pattern.compile("([A-Za-z_][A-Za-z0-9_.-]*)(?::([A-Za-z_][A-Za-z0-9_.-]*))?");

    private Words() {}

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<Boolean> truth(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    static Optional<Integer> number(String word) {
        return Optional.of(word).filter(text -> NUMBER.matcher(text).matches()).map(Integer::valueOf);
    }

    static Optional<Integer> port(String word) {
        return number(word).filter(port -> port >= 1 && port <= 65_535);
    }

    /** A path on this machine; {@code ~/} at its beginning stands for the home directory. */
    static Optional<Path> path(String word) {
        try {
            return Optional.of(Path.of(word.startsWith("~/") ? HOME + word.substring(1) : word));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    static Optional<Path> absolutePath(String word) {
        return path(word).filter(Path::isAbsolute);
    }

    /** A file on the hosts, relative to the certificate directory unless absolute. */
    static Optional<String> nodeFile(String word) {
        return Optional.of(word).filter(text -> !NOT_A_FILE.matcher(text).matches());
    }

    static Optional<Duration> delay(String word) {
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

    /** Accepts the words that match {@code pattern}. */
    static Function<String, Optional<String>> matching(String pattern) {
        return word -> Optional.of(word).filter(text -> text.matches(pattern));
    }
}
