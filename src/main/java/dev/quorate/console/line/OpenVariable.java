package dev.quorate.console.line;

import dev.quorate.kernel.finding.Position;
import dev.quorate.kernel.output.RawText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A variable of a script whose value is known only when its line runs.
 *
 * @param start where <code>${name}</code> begins in the text that contains it
 * @param position where it is in the script
 */
public record OpenVariable(String name, int start, Position position) {

    /** <code>${name}</code>, which the text contains in place of the value. */
    static String placeholder(String name) {
        return "${" + name + "}";
    }

    /** Whether one of the {@code values} would change the meaning of a text with {@code variables} that is parsed again. */
    static boolean areUnsafeToReparse(List<OpenVariable> variables, Map<String, String> values) {
        return variables.stream()
                .anyMatch(variable ->
                        values.containsKey(variable.name) && !VariableText.isPlain(values.get(variable.name)));
    }

    /** {@code text} with the {@code values} of its variables. */
    static String fill(String text, List<OpenVariable> variables, Map<String, String> values) {
        var filled = new StringBuilder();
        int copied = 0;
        for (OpenVariable variable : variables) {
            filled.append(text, copied, variable.start).append(values.getOrDefault(variable.name, ""));
            copied = variable.start + placeholder(variable.name).length();
        }
        return RawText.normal(filled.append(text, copied, text.length()).toString());
    }

    /** {@code text} with the {@code values} of some of its variables. The others stay as they are written. */
    static String assume(String text, List<OpenVariable> variables, Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        variables.forEach(variable -> all.putIfAbsent(variable.name, placeholder(variable.name)));
        return fill(text, variables, all);
    }

    /** Those of {@code variables} that are not in {@code values}. */
    static List<OpenVariable> without(List<OpenVariable> variables, Map<String, String> values) {
        return variables.stream()
                .filter(variable -> !values.containsKey(variable.name))
                .toList();
    }
}
