package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;

/**
 * Leaves out the beginning of a script that has been checked: {@code run FILE --from LINE}. Of the statements before that
 * line, only those remain that the others may need and that change no cluster: {@code let}, {@code on-error}, and commands
 * for the session, such as {@code use}.
 *
 * @param number the line to start with
 */
record LaterStart(CommandChecker lines, int number) {

    /** @throws OperatorException if no statement outside a block begins at the line, or the state there is unknown */
    Script of(Script script) {
        Statement first = script.statements().stream()
                .filter(statement -> statement.source().number() >= number)
                .findFirst()
                .orElseThrow(() -> refused(script, "no statement starts at or after that line"));
        if (first.source().number() != number) {
            int before = script.statements().stream()
                    .mapToInt(statement -> statement.source().number())
                    .filter(line -> line < number)
                    .max()
                    .orElse(first.source().number());
            throw refused(
                    script,
                    "no top-level statement starts at that line; the nearest ones start at lines " + before + " and "
                            + first.source().number());
        }
        int index = script.statements().indexOf(first);
        List<Statement> rest =
                script.statements().subList(index, script.statements().size());
        Script before = script.with(script.statements().subList(0, index));
        List<Statement> statements = new ArrayList<>(new SkippedLines(lines, refusal(script)).neededBy(rest, before));
        statements.addAll(rest);
        return script.with(statements);
    }

    private OperatorException refused(Script script, String why) {
        return OperatorException.of(ExitCode.BAD_ARGUMENTS, refusal(script) + why);
    }

    private String refusal(Script script) {
        return script.name() + " cannot start from line " + number + ": ";
    }
}
