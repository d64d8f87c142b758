package dev.quorate.adapter.remote.ssh;

import com.sun.security.auth.module.UnixSystem;
import dev.quorate.base.environment.OperatingSystem;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code ~}, {@code %h} and the other tokens of {@code ssh_config(5)} stand for on the way to one server.
 *
 * @param typed the name that was looked up in the configuration
 */
record SshTokens(Map<String, String> environment, String typed, SshOptions options, Path home) {

    private static final int SSH_PORT = 22;
    private static final Pattern TOKEN = Pattern.compile("%(.)");
    private static final Pattern TOKEN_OR_VARIABLE = Pattern.compile("%(.)|\\$\\{(\\w+)}");
    private static final Pattern PLAIN_HOST = Pattern.compile("(?!-)[\\p{L}\\p{N}_.:%+/=@-]+");
    private static final Pattern PLAIN_USER = Pattern.compile("(?!-)[\\p{L}\\p{N}_.:%+/=@\\\\-]+(?<!\\\\)\\$?");

    /** Whether a shell, and a program that reads options, take these names for nothing but names. */
    static boolean arePlain(String host, Optional<String> user) {
        return PLAIN_HOST.matcher(host).matches()
                && user.map(name -> PLAIN_USER.matcher(name).matches()).orElse(true);
    }

    String address() {
        return replace(TOKEN, options.value("hostname").orElse("%h"), Map.of("h", typed), _ -> Optional.empty());
    }

    int port() {
        String word = options.value("port").orElse(Integer.toString(SSH_PORT));
        if (!word.matches("\\d{1,5}") || Integer.parseInt(word) > 65535) {
            throw OperatorException.of(ExitCode.INVALID_INPUT, "invalid Port %s in ~/.ssh/config".formatted(word));
        }
        return Integer.parseInt(word);
    }

    String user() {
        return options.value("user").orElseGet(SshTokens::localUser);
    }

    static String localUser() {
        return System.getProperty("user.name");
    }

    SshTokens withHome(Path newHome) {
        return new SshTokens(environment, typed, options, newHome);
    }

    Path path(String word) {
        return Path.of(word(word, Map.of()));
    }

    /** Replaces {@code ~}, tokens and variables. What is not known stays as it is. */
    String word(String word, Map<String, String> more) {
        boolean inHome = word.equals("~") || word.startsWith("~/");
        return replace(TOKEN_OR_VARIABLE, inHome ? "%d" + word.substring(1) : word, more, this::value);
    }

    /** Replaces tokens only: variables are left to the shell. */
    String line(String line) {
        return replace(TOKEN, line, Map.of(), this::value);
    }

    /** @throws OperatorException if the names of host and user could change what the command of {@code keyword} does */
    void requirePlain(String keyword) {
        if (!arePlain(typed, Optional.of(user())) || !arePlain(address(), Optional.empty())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "'%s@%s' cannot be passed to the %s in ~/.ssh/config".formatted(user(), typed, keyword),
                    "use names that do not start with a dash and contain no shell special characters");
        }
    }

    private String replace(
            Pattern pattern, String text, Map<String, String> more, Function<String, Optional<String>> values) {
        return pattern.matcher(text).replaceAll(found -> {
            String letter = found.group(1);
            Optional<String> value = letter == null
                    ? Optional.ofNullable(environment.get(found.group(2)))
                    : Optional.ofNullable(letter.equals("%") ? "%" : more.get(letter))
                            .or(() -> values.apply(letter));
            return Matcher.quoteReplacement(value.orElse(found.group()));
        });
    }

    private Optional<String> value(String letter) {
        return Optional.ofNullable(
                switch (letter) {
                    case "d" -> home.toString();
                    case "h" -> address();
                    case "n" -> typed;
                    case "p" -> Integer.toString(port());
                    case "r" -> user();
                    case "u" -> localUser();
                    case "k" -> options.enabled("hostkeyalias").orElse(typed);
                    case "j" -> options.enabled("proxyjump").orElse("");
                    case "i" -> Long.toString(new UnixSystem().getUid());
                    case "l" -> OperatingSystem.hostName();
                    case "L" -> OperatingSystem.hostName().replaceFirst("\\..*", "");
                    case "C" -> sha1(OperatingSystem.hostName() + address() + port() + user());
                    default -> null;
                });
    }

    private static String sha1(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
