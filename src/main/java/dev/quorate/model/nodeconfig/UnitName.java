package dev.quorate.model.nodeconfig;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a systemd service and of its host, used to expand the specifiers in its unit (systemd.unit(5)).
 *
 * @param name without {@code .service}
 * @param host the host name; if it is empty, specifiers for the host name are not expanded
 */
public record UnitName(String name, Optional<String> host) {

    private static final Pattern SPECIFIER = Pattern.compile("%([A-Za-z%])");

    /** Specifiers that have the same value for every system service. */
    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("%", "%"),
            Map.entry("t", "/run"),
            Map.entry("S", "/var/lib"),
            Map.entry("C", "/var/cache"),
            Map.entry("L", "/var/log"),
            Map.entry("E", "/etc"),
            Map.entry("T", "/tmp"),
            Map.entry("V", "/var/tmp"),
            Map.entry("u", "root"),
            Map.entry("g", "root"),
            Map.entry("U", "0"),
            Map.entry("G", "0"),
            Map.entry("h", "/root"));

    /** Specifiers that depend on the instance name after the {@code @}, and so are unknown for a template. */
    private static final String OF_INSTANCE = "iInNf";

    /** Expands the specifiers in {@code text} whose value is known. */
    public String fill(String text) {
        return SPECIFIER
                .matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(value(found.group(1)).orElse(found.group())));
    }

    /** Whether {@code text} has a specifier whose value only the host knows. */
    public static boolean asksHost(String text) {
        return SPECIFIER.matcher(text).results().anyMatch(found -> "Hlq".contains(found.group(1)));
    }

    private Optional<String> value(String specifier) {
        if (name.endsWith("@") && OF_INSTANCE.contains(specifier)) {
            return Optional.empty();
        }
        int at = name.indexOf('@');
        String prefix = at < 0 ? name : name.substring(0, at);
        String instance = at < 0 ? "" : name.substring(at + 1);
        return switch (specifier) {
            case "p" -> Optional.of(prefix);
            case "P" -> Optional.of(unescaped(prefix));
            case "N" -> Optional.of(name);
            case "n" -> Optional.of(name + ".service");
            case "i" -> Optional.of(instance);
            case "I" -> Optional.of(unescaped(instance));
            case "f" -> Optional.of("/" + unescaped(at < 0 ? prefix : instance));
            case "j" -> Optional.of(last(prefix));
            case "J" -> Optional.of(unescaped(last(prefix)));
            case "H", "q" -> host;
            case "l" -> host.map(each -> each.replaceFirst("\\..*", ""));
            default -> Optional.ofNullable(FIXED.get(specifier));
        };
    }

    private static String last(String prefix) {
        return prefix.substring(prefix.lastIndexOf('-') + 1);
    }

    /** Reverses systemd's escaping: {@code -} becomes {@code /}, and {@code \x2d} becomes {@code -}. */
    private static String unescaped(String text) {
        return Pattern.compile("\\\\x([0-9A-Fa-f]{2})")
                .matcher(text.replace('-', '/'))
                .replaceAll(
                        found -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(found.group(1), 16))));
    }
}
