package dev.quorate.model.nodeconfig;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Edits the flags of a command line in a unit, in a script, or in the value of a variable. Each method returns one text for each
 * place that may be the right one, because other commands in the text can have flags of the same name.
 */
record FlagText(String text) {

    private static final String START = "(?<=[\\s\"'=])--?";
    private static final String SPACE = "(?:[ \\t]|\\\\\\r?\\n)++";
    private static final String VALUE =
            "(\"[^\"\\r\\n]*+\"|'[^'\\r\\n]*+'|(?:\\$\\([^)]*+\\)|[^\\s\"'\\\\;])++|(?<==))";

    /** Group 1 of each result is the value, which a boolean flag may lack. */
    private List<MatchResult> places(Setting setting) {
        String value = setting.kind() == Setting.Kind.BOOLEAN ? "(?:=" + VALUE + ")?" : "(?:=|" + SPACE + ")" + VALUE;
        return TextLines.outsideComments(text, Pattern.compile(START + setting.flag() + "(?![\\w-])" + value))
                .reversed();
    }

    /** The values of the flag as they are written. */
    List<String> values(Setting setting) {
        return places(setting).stream()
                .filter(found -> found.start(1) >= 0)
                .map(found -> found.group(1))
                .toList();
    }

    List<String> changed(Setting setting, String value) {
        return places(setting).stream()
                .map(found -> found.start(1) < 0
                        ? replaced(found.end(), found.end(), "=" + value)
                        : replaced(found.start(1), found.end(1), VariableLines.quoted(value, found.group(1))))
                .toList();
    }

    /** Adds the flag before another flag of etcd, on a line of its own if that flag has one. */
    List<String> added(Setting setting, String value) {
        String flag = "--" + setting.flag() + "=" + VariableLines.quoted(value, "");
        return TextLines.outsideComments(text, Pattern.compile(START + "([a-z][a-z0-9-]+)")).reversed().stream()
                .filter(found -> Setting.ofFlag(found.group(1)).isPresent())
                .map(found -> {
                    String before = text.substring(TextLines.start(text, found.start()), found.start());
                    String space = before.isBlank() ? " \\" + TextLines.lineEnd(text) + before : " ";
                    return replaced(found.start(), found.start(), flag + space);
                })
                .toList();
    }

    /** Removes the flag with the spaces and line continuations before it. */
    List<String> removed(Setting setting) {
        return places(setting).stream()
                .map(found -> {
                    int start = found.start();
                    while (start > 0 && " \t\r\n\\".indexOf(text.charAt(start - 1)) >= 0) {
                        start--;
                    }
                    return replaced(start, found.end(), "");
                })
                .toList();
    }

    private String replaced(int from, int to, String replacement) {
        return text.substring(0, from) + replacement + text.substring(to);
    }
}
