package dev.quorate.console.line;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Shell operators outside quotes, which a line must not take for data: {@code del KEY >/dev/null} would delete the range up
 * to {@code >/dev/null}.
 */
final class ShellOperators {

    /** Longer ones first. */
    private static final List<String> ALL = List.of(
            "&>>", "<<<", "&&", "&>", "||", "|&", ">>", ">&", ">|", "<<", "<>", "<&", "<(", ">(", "$(", ">", "<", "|",
            "&", "(", ")", "`");

    private static final Pattern LAST_AMPERSAND = Pattern.compile("&[ \\t\\r]*+(?:[\\n;#]|\\z)");

    private ShellOperators() {}

    /** Whether there is an {@code &} at {@code position} after which the line ends. */
    static boolean startsJob(String source, int position) {
        return LAST_AMPERSAND.matcher(source).region(position, source.length()).lookingAt();
    }

    /** The operator at {@code cursor}, or an empty string. Includes the file descriptor that it duplicates: {@code >&1}. */
    static String at(Cursor cursor) {
        for (String operator : ALL) {
            if (cursor.sees(operator)) {
                return operator + (operator.endsWith(">&") || operator.endsWith("<&") ? descriptor(cursor) : "");
            }
        }
        return "";
    }

    private static String descriptor(Cursor cursor) {
        int next = cursor.position() + 2;
        boolean known =
                next < cursor.source().length() && isDescriptor(cursor.source().charAt(next));
        return known ? String.valueOf(cursor.source().charAt(next)) : "";
    }

    static boolean isDescriptor(char character) {
        return character >= '0' && character <= '9' || character == '-';
    }

    static boolean redirects(String operator) {
        return operator.indexOf('>') >= 0 || operator.indexOf('<') >= 0;
    }

    /** What {@code operator} does in a shell. */
    static String meaning(String operator) {
        if (operator.equals("`") || operator.equals("$(")) {
            return "command substitution";
        }
        if (operator.endsWith("(") && operator.length() == 2) {
            return "process substitution";
        }
        if (redirects(operator)) {
            return "redirection";
        }
        return switch (operator) {
            case "|", "|&" -> "a pipe";
            case "&" -> "running in the background";
            case "&&", "||" -> "a condition";
            default -> "a subshell";
        };
    }

    static String message(String operator) {
        return String.format(
                Locale.ROOT,
                "\"%s\" outside quotes is a shell operator: %s is not supported here",
                operator,
                meaning(operator));
    }

    static String hint(String operator) {
        if (operator.equals("&")) {
            return "it starts a job only at the prompt, as the last word of a line; as data, quote it: '&'";
        }
        if (operator.equals("&&")) {
            return "write ; instead: the first line that fails ends the rest; as data, quote it: '&&'";
        }
        if (operator.equals("<")) {
            return "put reads a value with --from-file FILE; as data, quote it: '<'";
        }
        if (operator.startsWith("2>")) {
            return "leave it out: errors and notes are shown at the terminal; as data, quote it: '" + operator + "'";
        }
        return "as data, quote it: '" + operator + "'";
    }
}
