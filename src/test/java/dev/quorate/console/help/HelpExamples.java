package dev.quorate.console.help;

import dev.quorate.kernel.command.CommandSpec;
import java.util.List;
import java.util.regex.Pattern;

/** The examples in the help of a command: the indented lines of its details that begin with its words. */
public final class HelpExamples {
    private HelpExamples() {}

    /** Each with its continuation lines and its here-document, without its comment. */
    public static List<String> of(CommandSpec command) {
        Pattern example = Pattern.compile(
                "^ {2,}(" + Pattern.quote(command.words()) + "(?: <<'END'(?s:.*?)END| (?:.*\\\\\n)*.*)?)$",
                Pattern.MULTILINE);
        return example.matcher(command.details())
                .results()
                .map(found -> found.group(1).replace("\n  ", "\n").replaceFirst(" +# .*", ""))
                .toList();
    }
}
