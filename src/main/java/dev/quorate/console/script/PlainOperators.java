package dev.quorate.console.script;

import dev.quorate.console.line.BindException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.Word;

/** Finds shell operators that a line takes for something else than its author probably meant. */
final class PlainOperators {

    private static final String OPERATOR = "(?s)([0-9]*[<>]|[|&]).*";

    private PlainOperators() {}

    /**
     * Refuses {@code del KEY >/dev/null} where {@code >} is an ordinary character, even with {@code --yes}: it would delete
     * the range up to {@code >/dev/null}.
     */
    static void refuseAsRangeEnd(ParsedCommand parsed) throws BindException {
        if (!parsed.command().words().equals("del") || parsed.positionals().size() != 2) {
            return;
        }
        Word end = parsed.positionals().getLast();
        if (!end.quoted() && end.text().matches(OPERATOR)) {
            throw new BindException(
                    end,
                    "\"" + end.text()
                            + "\" would be treated as the end of the key range to delete, not as a shell operator",
                    "remove it, or quote it if you mean the key range");
        }
    }
}
