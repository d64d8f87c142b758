package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Compare;
import dev.quorate.adapter.etcd.Compare.NumberTarget;
import dev.quorate.adapter.etcd.Compare.Operator;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.output.GoQuoted;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a comparison of a transaction: {@code TARGET("KEY") OPERATOR "VALUE"}. The grammar is that of etcdctl, which uses
 * Go's {@code Sscanf("%q) %s %q")}: there must be blanks around the operator, and anything after the value is ignored.
 */
final class CompareText {

    private static final Pattern OF_VALUE =
            Pattern.compile("((?:value|val)\\(\\s*[\"'`]?(.*?)[\"'`]?\\s*\\)\\s*[=!<>]+\\s*)(.+)", Pattern.DOTALL);

    /** The value in a comparison is as secret as the value of the key. */
    static final Secrecy SECRECY = new Secrecy("comparison", CompareText::shown);

    private static final Map<String, NumberTarget> NUMBERS = Map.of(
            "ver", NumberTarget.VERSION,
            "version", NumberTarget.VERSION,
            "c", NumberTarget.CREATE,
            "create", NumberTarget.CREATE,
            "m", NumberTarget.MODIFY,
            "mod", NumberTarget.MODIFY,
            "lease", NumberTarget.LEASE);

    private static final Map<String, Operator> OPERATORS =
            Map.of("=", Operator.EQUAL, "!=", Operator.NOT_EQUAL, ">", Operator.GREATER, "<", Operator.LESS);

    private final String line;
    private int position;

    private CompareText(String line) {
        this.line = line;
    }

    private static String shown(String comparison, Secrecy.Line line) {
        Matcher ofValue = OF_VALUE.matcher(comparison.strip());
        if (!ofValue.matches()) {
            return comparison;
        }
        String value = line.value(ofValue.group(2), ofValue.group(3));
        return value.equals(Secrecy.HIDDEN) ? Secrecy.HIDDEN : ofValue.group(1) + value;
    }

    /** @param line without blanks at its beginning and end */
    static Compare parse(String line) {
        return new CompareText(line).parse();
    }

    private Compare parse() {
        int parenthesis = line.indexOf('(');
        if (parenthesis < 0) {
            throw malformed("expected ( after the target");
        }
        String target = line.substring(0, parenthesis);
        position = parenthesis + 1;
        Bytes key = quoted();
        literal();
        Operator operator = operator();
        Bytes value = quoted();
        if (target.equals("val") || target.equals("value")) {
            return new Compare.OfValue(key, operator, value);
        }
        NumberTarget number = NUMBERS.get(target);
        if (number == null) {
            throw malformed("unknown target \"" + target + "\"");
        }
        return new Compare.OfNumber(key, operator, number, number(number, value.text()));
    }

    private void literal() {
        if (position >= line.length() || line.charAt(position) != ')') {
            throw malformed("expected ) after the key");
        }
        position++;
        if (position < line.length() && !isBlank(line.charAt(position))) {
            throw malformed("expected a space before the operator");
        }
    }

    private Operator operator() {
        skipSpaces();
        int start = position;
        while (position < line.length() && !isBlank(line.charAt(position))) {
            position++;
        }
        String word = line.substring(start, position);
        Operator operator = OPERATORS.get(word);
        if (operator == null) {
            throw malformed("unknown operator \"" + word + "\"");
        }
        return operator;
    }

    /** Reads a string in double quotes with Go's escapes, or one in backquotes without escapes. */
    private Bytes quoted() {
        skipSpaces();
        int start = position;
        char quote = start < line.length() ? line.charAt(start) : ' ';
        if (quote != '"' && quote != '`') {
            throw malformed("expected a string in double quotes");
        }
        position = closing(quote) + 1;
        if (quote == '`') {
            return Bytes.of(line.substring(start + 1, position - 1));
        }
        Optional<byte[]> content = GoQuoted.unquote(line.substring(start, position));
        return Bytes.wrap(content.orElseThrow(() -> malformed("invalid escape sequence in a string")));
    }

    private int closing(char quote) {
        int index = position + 1;
        while (index < line.length() && line.charAt(index) != quote) {
            index += quote == '"' && line.charAt(index) == '\\' ? 2 : 1;
        }
        if (index >= line.length()) {
            throw malformed("a string has no closing quote");
        }
        return index;
    }

    private long number(NumberTarget target, String text) {
        try {
            return Long.parseLong(text, target == NumberTarget.LEASE ? 16 : 10);
        } catch (NumberFormatException e) {
            throw malformed("\"" + text + "\" is not a number");
        }
    }

    private void skipSpaces() {
        while (position < line.length() && isBlank(line.charAt(position))) {
            position++;
        }
    }

    private static boolean isBlank(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    private OperatorException malformed(String why) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "malformed comparison: " + line + " (" + why + ")",
                "write it as value(\"key\") = \"value\"; the targets are version, create, mod, value and"
                        + " lease, and the operators are = != < >");
    }
}
