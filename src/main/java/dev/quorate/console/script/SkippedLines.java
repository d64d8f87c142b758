package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.script.Statement.Value;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which statements before the line of {@code --from} run again, and refuses if they cannot restore the state there. */
final class SkippedLines {

    private final CommandChecker lines;
    private final String refusal;

    /** The variables whose values cannot be restored, each with the reason. */
    private final Map<String, String> unknown = new HashMap<>();

    /** The reasons for those of them that are used. */
    private final Map<String, String> missing = new TreeMap<>();

    private long changesAhead;

    /** The last {@code on-error}, if any. It takes effect once the state has been restored. */
    private List<Statement> handler = List.of();

    /** @param refusal the beginning of an error's message */
    SkippedLines(CommandChecker lines, String refusal) {
        this.lines = lines;
        this.refusal = refusal;
    }

    /**
     * The statements of {@code before} to run ahead of {@code rest}.
     *
     * @throws OperatorException if {@code rest} could run with other values or settings than in a whole run
     */
    List<Statement> neededBy(List<Statement> rest, Script before) {
        changesAhead = all(before.statements()).filter(this::mayChange).count();
        List<Statement> needed = needed(before);
        require(handler);
        needed.addAll(handler);
        require(rest);
        if (!missing.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    refusal + String.join("; ", missing.values()),
                    missing.keySet().stream()
                            .map(name -> "--set " + name + "=VALUE")
                            .collect(Collectors.joining(" ", "add ", ", as in the first run")));
        }
        return needed;
    }

    private List<Statement> needed(Script script) {
        List<Statement> needed = new ArrayList<>();
        for (Statement statement : script.statements()) {
            if (statement instanceof Statement.Include include) {
                needed.add(
                        new Statement.Include(include.source(), include.script().with(needed(include.script()))));
                continue;
            }
            changesAhead -= all(List.of(statement)).filter(this::mayChange).count();
            if (keep(statement, script.place(statement.source()))) {
                needed.add(statement);
            }
        }
        return needed;
    }

    private boolean keep(Statement statement, String place) {
        if (statement instanceof Statement.Let let) {
            Optional<String> reason = whyUnknown(let);
            unknown.remove(let.name());
            reason.ifPresent(why -> unknown.put(let.name(), "$" + let.name() + " (" + place + ") " + why));
            return reason.isEmpty();
        }
        if (statement instanceof Statement.OnError) {
            handler = List.of(statement);
            return false;
        }
        if (changesSettings(statement)) {
            require(List.of(statement));
            return true;
        }
        skip(statement, place);
        return false;
    }

    private void skip(Statement block, String place) {
        if (all(List.of(block)).anyMatch(this::changesSettings)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    refusal + "the block at " + place + " would be skipped, but it affects how later commands run",
                    "start before the block, or move its set, use, connect, unlock or on-error out of the block");
        }
        Set<String> names = new HashSet<>();
        ScriptChecker.addNames(List.of(block), names);
        names.forEach(name -> unknown.put(name, "$" + name + " is set in the skipped block at " + place));
    }

    private Optional<String> whyUnknown(Statement.Let let) {
        if (mayChange(let)) {
            return Optional.of("is the output of a skipped command");
        }
        if (changesAhead > 0 && !(let.value() instanceof Value.Text)) {
            return Optional.of("was read before a skipped command that may have changed it");
        }
        return unknownIn(List.of(let)).stream().findFirst().map(name -> "depends on $" + name + ", which is unknown");
    }

    private void require(List<Statement> block) {
        unknownIn(block).forEach(name -> missing.computeIfAbsent(name, unknown::get));
    }

    private List<String> unknownIn(List<Statement> block) {
        return UsedVariables.of(block).stream().filter(unknown::containsKey).toList();
    }

    private boolean changesSettings(Statement statement) {
        return statement instanceof Statement.OnError
                || statement instanceof Statement.Command
                        && declared(statement.source())
                                .filter(CommandSpec::changesSession)
                                .isPresent();
    }

    /** Long-running commands count, because they run other lines or wait for a change. */
    private boolean mayChange(Statement statement) {
        if (statement instanceof Statement.Let let && let.value() instanceof Value.Answer answer) {
            return !onlyReads(answer.line());
        }
        return statement instanceof Statement.Command(SourceText line)
                && !changesSettings(statement)
                && !(onlyReads(line) && line.forShell().isEmpty());
    }

    private boolean onlyReads(SourceText line) {
        try {
            ParsedCommand parsed = lines.check(line);
            CommandSpec command = parsed.command();
            Effect effect = line.open().isEmpty() ? command.effectOf().apply(parsed) : command.effect();
            return effect == Effect.READS && !command.longRunning();
        } catch (BindException _) {
            return false;
        }
    }

    private Optional<CommandSpec> declared(SourceText line) {
        try {
            return Optional.of(lines.check(line).command());
        } catch (BindException e) {
            return Optional.empty();
        }
    }

    /** The single statements in {@code block}, at any depth. */
    private static Stream<Statement> all(List<Statement> block) {
        return block.stream().flatMap(statement -> switch (statement) {
            case Statement.If choice -> Stream.concat(all(choice.then()), all(choice.otherwise()));
            case Statement.For loop -> all(loop.body());
            case Statement.Include include -> all(include.script().statements());
            case Statement.Command _, Statement.Let _, Statement.OnError _ -> Stream.of(statement);
        });
    }

    /** Finds the variables that statements may use before they set them. */
    private static final class UsedVariables {

        private static final Pattern IN_SHELL = Pattern.compile("\\$\\{?(\\w+)");

        static Set<String> of(List<Statement> block) {
            return before(block, Set.of());
        }

        /** The variables that must have a value before {@code block}, if those in {@code after} are used after it. */
        private static Set<String> before(List<Statement> block, Set<String> after) {
            Set<String> used = new TreeSet<>(after);
            for (Statement statement : block.reversed()) {
                switch (statement) {
                    case Statement.Let let -> used.remove(let.name());
                    case Statement.If choice -> {
                        Set<String> then = before(choice.then(), used);
                        used = before(choice.otherwise(), used);
                        used.addAll(then);
                    }
                    case Statement.For loop -> {
                        Set<String> body = before(loop.body(), used);
                        body.remove(loop.name());
                        used.addAll(body);
                    }
                    case Statement.Include include ->
                        used = before(include.script().statements(), used);
                    case Statement.Command _, Statement.OnError _ -> {}
                }
                add(statement.source(), used);
            }
            return used;
        }

        private static void add(SourceText line, Set<String> used) {
            line.open().forEach(variable -> used.add(variable.name()));
            line.forShell().stream()
                    .flatMap(text -> IN_SHELL.matcher(text.text()).results())
                    .forEach(match -> used.add(match.group(1)));
        }
    }
}
