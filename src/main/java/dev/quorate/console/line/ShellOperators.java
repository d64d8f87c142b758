package dev.quorate.console.line;

import dev.quorate.kernel.command.Effect;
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

    /**
     * Refuses an operator that may be meant as part of an argument, if that mistake would change a key or overwrite a file: {@code put KEY
     * a>b}, {@code del a|b}, and {@code put KEY >b}, which has no value.
     */
    static void refuseInWord(ParsedCommand parsed) throws BindException {
        SourceText line = parsed.source();
        if (line.parts().isEmpty()
                || (parsed.positionals().isEmpty() && parsed.flags().isEmpty())) {
            return;
        }
        LinePart part = line.parts().getFirst();
        Word operator = part.operator();
        boolean endsWord = line.words().stream().anyMatch(word -> word.end() == operator.start());
        boolean beginsValue = parsed.command().words().equals("put")
                && line.words().size() == 2
                && line.input().isEmpty()
                && part.words().stream().anyMatch(word -> word.start() == operator.end());
        boolean harmful = redirects(operator.text()) || parsed.command().effect() != Effect.READS;
        if (harmful && (endsWord || beginsValue)) {
            throw new BindException(
                    operator,
                    "\"%s\" has no spaces around it, so it could be %s or part of an argument"
                            .formatted(operator.text(), meaning(operator.text())),
                    "quote the whole argument, as in 'a%1$sb', or put a space before and after %1$s"
                            .formatted(operator.text()));
        }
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
            case "&&", "||" -> "conditional execution";
            default -> "a subshell";
        };
    }

    static String message(String operator) {
        return String.format(
                Locale.ROOT,
                "an unquoted \"%s\" is a shell operator, and %s is not supported here",
                operator,
                meaning(operator));
    }

    static String hint(String operator) {
        if (operator.equals("&")) {
            return "& starts a job only in the interactive console, at the end of a command; to use it as"
                    + " data, quote it: '&'";
        }
        if (operator.equals("&&")) {
            return "use ; instead (if a command fails, the rest are skipped); to use it as data, quote it: '&&'";
        }
        if (operator.equals("<")) {
            return "to read a value from a file: put --from-file FILE; to use < as data, quote it: '<'";
        }
        if (operator.startsWith("2>")) {
            return "omit it, because errors and notes always go to the terminal; to use it as data, quote it: '"
                    + operator + "'";
        }
        return "to use it as data, quote it: '" + operator + "'";
    }
}
