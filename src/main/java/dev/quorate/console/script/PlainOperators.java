package dev.quorate.console.script;

import dev.quorate.console.line.BindException;
import dev.quorate.console.line.LinePart;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.finding.Finding;
import java.util.Optional;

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

    /** A warning for {@code put KEY a>b}, which stores {@code a}, and for {@code put KEY >b}, which has no value. */
    static Optional<Finding> inValue(ParsedCommand parsed) {
        if (!parsed.command().words().equals("put") || parsed.source().parts().isEmpty()) {
            return Optional.empty();
        }
        LinePart part = parsed.source().parts().getFirst();
        Word operator = part.operator();
        boolean afterWord = parsed.positionals().getLast().end() == operator.start();
        boolean asValue = parsed.source().words().size() == 2
                && parsed.source().input().isEmpty()
                && !part.words().isEmpty()
                && part.words().getFirst().start() == operator.end();
        if (!afterWord && !asValue) {
            return Optional.empty();
        }
        return Optional.of(new BindException(
                        operator,
                        "\"" + operator.text()
                                + "\" is treated as a shell operator here, not as part of the value for put",
                        "quote the value, or add --syntax 1 for an old script; if you mean the operator, put"
                                + " spaces around it")
                .fault());
    }
}
