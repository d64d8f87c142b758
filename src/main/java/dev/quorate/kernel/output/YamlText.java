package dev.quorate.kernel.output;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes a string for a configuration file. The result must stay the same, because another text on a host would restart its member. */
public final class YamlText {

    /** Words that YAML 1.1 or 1.2 reads as null, a boolean or a number if they are not quoted. */
    private static final Set<String> RESERVED =
            Set.of("null", "true", "false", "yes", "no", "on", "off", "y", "n", "nan", "inf", "infinity");

    /** Text that needs no quotes, even in {@code [a, b]} and {@code {a: b}}. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9/._][A-Za-z0-9/._@+=-]*(?::[A-Za-z0-9/._@+=-]+)*");

    /** Text that YAML 1.1 reads as a number, a time of day or a date, or as the end of a document. */
    private static final Pattern NUMBER = Pattern.compile("0[xob]?[0-9A-Fa-f_]+"
            + "|[0-9][0-9_]*(:[0-5]?[0-9])*(\\.[0-9_]*)?([eE][-+]?[0-9]+)?"
            + "|\\.([0-9_]+([eE][-+]?[0-9]+)?|(?i:inf|nan)|\\.\\.)"
            + "|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([Tt].*)?");

    /** Text that YAML reads as a number, a time, a date, null or a merge key. */
    private static final Pattern TYPED = Pattern.compile("[-+]?(0[xXoObB][0-9A-Fa-f_]+|\\.(?i:inf|nan)"
            + "|([0-9][0-9_]*+(:[0-5]?[0-9])*+(\\.[0-9_]*+)?|\\.[0-9_]++)([eE][-+]?[0-9]+)?)"
            + "|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([Tt ].*)?|~|<<|=|");

    private YamlText() {}

    /** For configuration files: on one line, and valid wherever a value is allowed. */
    public static String word(String text) {
        boolean plain = WORD.matcher(text).matches()
                && !NUMBER.matcher(text).matches()
                && !RESERVED.contains(text.toLowerCase(Locale.ROOT));
        return plain ? text : quoted(text);
    }

    /** Whether YAML 1.1 or 1.2 reads {@code text} as something else if it has no quotes. */
    static boolean hasOtherType(String text) {
        return TYPED.matcher(text).matches() || RESERVED.contains(text.toLowerCase(Locale.ROOT));
    }

    private static String quoted(String text) {
        var quoted = new StringBuilder(text.length() + 2).append('"');
        text.codePoints().forEach(codePoint -> append(quoted, codePoint));
        return quoted.append('"').toString();
    }

    private static void append(StringBuilder quoted, int codePoint) {
        switch (codePoint) {
            case '"' -> quoted.append("\\\"");
            case '\\' -> quoted.append("\\\\");
            case '\n' -> quoted.append("\\n");
            case '\r' -> quoted.append("\\r");
            case '\t' -> quoted.append("\\t");
            default ->
                quoted.append(GoText.isPrintable(codePoint) ? Character.toString(codePoint) : escaped(codePoint));
        }
    }

    static String escaped(int codePoint) {
        return (codePoint < 0x10000 ? "\\u%04x" : "\\U%08x").formatted(codePoint);
    }
}
