package dev.quorate.model.nodeconfig;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Splits text into commands and words as a POSIX shell does. Variables are expanded, command substitutions are not. */
final class ShellWords {

    private static final String ESCAPABLE = "\"\\`$\n";
    private static final String SEPARATORS = ";&|\n";
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)[A-Za-z_][A-Za-z0-9_]*=.*");

    private final String text;
    private final UnaryOperator<String> variables;
    private final Consumer<List<String>> commands;
    private List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean begun;
    private char quote;
    private int index;

    private ShellWords(String text, UnaryOperator<String> variables, Consumer<List<String>> commands) {
        this.text = text;
        this.variables = variables;
        this.commands = commands;
    }

    /** The words of a command line, with variables not expanded. */
    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        each(line, name -> "${" + name + "}", words::addAll);
        return words;
    }

    /**
     * Passes each command to {@code commands}, in order.
     *
     * @param variables returns the value of a variable by its name; called only after all earlier commands were passed on
     */
    static void each(String text, UnaryOperator<String> variables, Consumer<List<String>> commands) {
        new ShellWords(text, variables, commands).read();
    }

    static boolean isAssignment(String word) {
        return ASSIGNMENT.matcher(word).matches();
    }

    static String name(String assignment) {
        return assignment.substring(0, assignment.indexOf('='));
    }

    static String value(String assignment) {
        return assignment.substring(assignment.indexOf('=') + 1);
    }

    private void read() {
        while (index < text.length()) {
            char character = text.charAt(index++);
            if (character == '\\' && quote != '\'') {
                escaped();
            } else if (character == '$' && quote != '\'') {
                reference();
            } else if (character == '`' && quote != '\'') {
                printed();
            } else if (quote != 0) {
                quoted(character);
            } else {
                unquoted(character);
            }
        }
        endCommand();
    }

    private void escaped() {
        if (index >= text.length()) {
            return;
        }
        char character = text.charAt(index++);
        if (character == '\n') {
            return;
        }
        if (quote == '"' && ESCAPABLE.indexOf(character) < 0) {
            add('\\');
        }
        add(character);
    }

    private void quoted(char character) {
        if (character == quote) {
            quote = 0;
        } else {
            add(character);
        }
    }

    private void unquoted(char character) {
        if (character == '"' || character == '\'') {
            quote = character;
            begun = true;
        } else if (character == '#' && !begun) {
            int end = text.indexOf('\n', index);
            index = end < 0 ? text.length() : end;
        } else if (SEPARATORS.indexOf(character) >= 0) {
            endCommand();
        } else if (Character.isWhitespace(character)) {
            endWord();
        } else {
            add(character);
        }
    }

    private void reference() {
        if (text.startsWith("(", index)) {
            printed();
            return;
        }
        boolean braces = text.startsWith("{", index);
        int start = braces ? index + 1 : index;
        int end = start;
        while (end < text.length() && isOfName(text.charAt(end), end == start)) {
            end++;
        }
        if (end == start || braces && !text.startsWith("}", end)) {
            add('$');
            return;
        }
        index = braces ? end + 1 : end;
        fill(variables.apply(text.substring(start, end)));
    }

    /** Keeps a command substitution as written, because its output is not known here. */
    private void printed() {
        int end = endOfSubstitution(text, index - 1);
        word.append(text, index - 1, end);
        begun = true;
        index = end;
    }

    /** The index after the command substitution that begins at {@code start}, or after that character if none does. */
    private static int endOfSubstitution(String text, int start) {
        if (text.charAt(start) == '`') {
            return Math.max(start, text.indexOf('`', start + 1)) + 1;
        }
        if (!text.startsWith("$(", start)) {
            return start + 1;
        }
        int depth = 0;
        for (int at = start + 1; at < text.length(); at++) {
            if (text.charAt(at) == '(') {
                depth++;
            } else if (text.charAt(at) == ')' && --depth == 0) {
                return at + 1;
            }
        }
        int first = text.indexOf(')', start); // one of the opening parentheses was quoted
        return first < 0 ? text.length() : first + 1;
    }

    /** Whether {@code text} has a command substitution or an expansion that only a shell can fill in. */
    static boolean isComputed(String text) {
        return text.contains("$(") || text.contains("${") || text.contains("`");
    }

    /** An unquoted value is split into words, except in an assignment or a command substitution. */
    private void fill(String value) {
        boolean whole = quote != 0 || isAssignment(word.toString());
        begun |= whole;
        int at = 0;
        while (at < value.length()) {
            int end = endOfSubstitution(value, at);
            if (!whole && Character.isWhitespace(value.charAt(at))) {
                endWord();
            } else {
                word.append(value, at, end);
                begun = true;
            }
            at = end;
        }
    }

    private static boolean isOfName(char character, boolean first) {
        boolean letter = character >= 'A' && character <= 'Z' || character >= 'a' && character <= 'z';
        return letter || character == '_' || !first && character >= '0' && character <= '9';
    }

    private void add(char character) {
        word.append(character);
        begun = true;
    }

    private void endWord() {
        if (begun) {
            words.add(word.toString());
        }
        word.setLength(0);
        begun = false;
    }

    private void endCommand() {
        endWord();
        if (!words.isEmpty()) {
            commands.accept(words);
            words = new ArrayList<>();
        }
    }
}
