package dev.quorate.adapter.x509.foreign;

import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A value in openssl's configuration, with quotes removed and variables filled in.
 *
 * @param missing message about a variable that has no value, if there is one
 */
record OpenSslValue(String text, Optional<String> missing) {

    private static final String QUOTES = "\"'`";
    private static final String ESCAPES = "nrtb";
    private static final String ESCAPED = "\n\r\t\b";
    private static final int MAX_LENGTH = 65_536;

    /** @param braces whether {@code $} begins a variable only if the name is in braces */
    static OpenSslValue of(String text, boolean braces, BiFunction<String, String, Optional<String>> variables) {
        return new Reader(text, braces, variables).read();
    }

    /** The line up to the first {@code #} that is neither quoted nor escaped. */
    static String withoutComment(String line) {
        char quote = 0;
        for (int index = 0; index < line.length(); index++) {
            char character = line.charAt(index);
            if (character == '\\') {
                index++;
            } else if (quote != 0) {
                quote = character == quote ? 0 : quote;
            } else if (QUOTES.indexOf(character) >= 0) {
                quote = character;
            } else if (character == '#') {
                return line.substring(0, index);
            }
        }
        return line;
    }

    /** Reads a value from start to end. */
    private static final class Reader {
        private final String text;
        private final boolean braces;
        private final BiFunction<String, String, Optional<String>> variables;
        private final StringBuilder value = new StringBuilder();
        private Optional<String> missing = Optional.empty();
        private char quote;
        private int index;

        Reader(String text, boolean braces, BiFunction<String, String, Optional<String>> variables) {
            this.text = text;
            this.braces = braces;
            this.variables = variables;
        }

        private OpenSslValue read() {
            while (index < text.length()) {
                char character = text.charAt(index++);
                if (character == '\\' && index < text.length()) {
                    char next = text.charAt(index++);
                    int known = ESCAPES.indexOf(next);
                    value.append(known < 0 ? next : ESCAPED.charAt(known));
                } else if (quote != 0) {
                    quoted(character);
                } else if (QUOTES.indexOf(character) >= 0) {
                    quote = character;
                } else if (character == '$') {
                    reference();
                } else {
                    value.append(character);
                }
            }
            return new OpenSslValue(value.toString(), missing);
        }

        private void quoted(char character) {
            if (character == quote) {
                quote = 0;
            } else {
                value.append(character);
            }
        }

        private void reference() {
            char open = index < text.length() ? text.charAt(index) : ' ';
            boolean closed = open == '{' || open == '(';
            if (!closed && braces) {
                value.append('$');
                return;
            }
            int start = closed ? index + 1 : index;
            int end = start;
            while (end < text.length() && isOfName(text, end)) {
                end++;
            }
            String name = text.substring(start, end);
            boolean ends = !closed || end < text.length() && text.charAt(end) == (open == '{' ? '}' : ')');
            index = closed && ends ? end + 1 : end;
            fill(name, ends);
        }

        private static boolean isOfName(String text, int index) {
            char character = text.charAt(index);
            boolean colons =
                    character == ':' && (text.startsWith("::", index) || index > 0 && text.startsWith("::", index - 1));
            return colons || character == '_' || Character.isLetterOrDigit(character);
        }

        private void fill(String name, boolean ends) {
            int colons = name.indexOf("::");
            Optional<String> found = name.isEmpty() || !ends
                    ? Optional.empty()
                    : variables.apply(
                            colons < 0 ? "" : name.substring(0, colons),
                            colons < 0 ? name : name.substring(colons + 2));
            if (found.isEmpty() || value.length() + found.get().length() > MAX_LENGTH) {
                missing = Optional.of("the variable " + name + " has no value");
            } else {
                value.append(found.get());
            }
        }
    }
}
