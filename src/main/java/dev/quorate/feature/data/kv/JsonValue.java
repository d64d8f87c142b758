package dev.quorate.feature.data.kv;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A stored value that is a JSON object or array. Only the white space between its tokens is ever changed, so numbers, escapes and the
 * order of fields stay as they are.
 */
record JsonValue(String stored) {

    private static final String INDENT = "  ";
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\w.+-]++|\\S");

    /** Empty if {@code text} is anything else, or is too deeply nested to be checked. */
    static Optional<JsonValue> of(String text) {
        String start = text.stripLeading();
        boolean json =
                (start.startsWith("{") || start.startsWith("[")) && fault(text).isEmpty();
        return json ? Optional.of(new JsonValue(text)) : Optional.empty();
    }

    /** Why {@code text} is not exactly one JSON value. */
    static Optional<String> fault(String text) {
        try {
            int values = JsonReader.values(
                            text, fault -> OperatorException.of(ExitCode.INVALID_INPUT, fault.description()))
                    .size();
            return values == 1 ? Optional.empty() : Optional.of("it has " + values + " values, and must have one");
        } catch (OperatorException e) {
            return Optional.of(e.failure().what());
        }
    }

    /** What the editor gets. A value that has several lines already has a layout, which is kept. */
    String opened() {
        if (!isOneLine()) {
            return stored;
        }
        List<String> tokens = tokens(stored);
        StringBuilder text = new StringBuilder();
        int depth = 0;
        String previous = "";
        for (String token : tokens) {
            depth += (opens(previous) ? 1 : 0) - (closes(token) ? 1 : 0);
            if (opens(previous) != closes(token) || previous.equals(",")) {
                text.append('\n').append(INDENT.repeat(depth));
            }
            text.append(token).append(token.equals(":") ? " " : "");
            previous = token;
        }
        return text.append('\n').toString();
    }

    /** The valid JSON {@code edited} in the style of the stored value; the stored value itself if only white space differs. */
    String restyled(String edited) {
        if (!isOneLine()) {
            return edited;
        }
        List<String> tokens = tokens(edited);
        List<String> before = tokens(stored);
        if (tokens.equals(before)) {
            return stored;
        }
        // Python writes a space after each comma and colon; most other programs write none.
        boolean spaced = stored.strip().length() > String.join("", before).length();
        return tokens.stream()
                        .map(token -> spaced && (token.equals(",") || token.equals(":")) ? token + " " : token)
                        .collect(Collectors.joining())
                + stored.substring(stored.stripTrailing().length());
    }

    private boolean isOneLine() {
        return stored.strip().indexOf('\n') < 0;
    }

    private static boolean opens(String token) {
        return token.equals("{") || token.equals("[");
    }

    private static boolean closes(String token) {
        return token.equals("}") || token.equals("]");
    }

    /** The tokens of valid JSON, as they are written. A parser would decode their escapes. */
    private static List<String> tokens(String json) {
        return TOKEN.matcher(json).results().map(MatchResult::group).toList();
    }
}
