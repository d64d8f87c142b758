package dev.quorate.console.script;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.condition.Conditions;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.OpenVariable;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.console.script.Statement.Reaction;
import dev.quorate.console.script.Statement.Value;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks every line of a script before its first line runs. Values that are written in the script are checked where they
 * are used: {@code for n in 5 x} and {@code get a --limit $n} do not go together.
 */
record ScriptChecker(CommandChecker lines, ScriptFaults faults) {

    /** @param scope the variables that are set before; afterwards also those that {@code script} sets */
    void check(Script script, Scope scope) {
        check(script.name(), script.statements(), scope);
    }

    private void check(String file, List<Statement> block, Scope scope) {
        for (Statement statement : block) {
            switch (statement) {
                case Statement.Command command -> line(file, command.source(), scope);
                case Statement.Let let -> let(file, let, scope);
                case Statement.If choice -> choice(file, choice, scope);
                case Statement.For loop -> loop(file, loop, scope);
                case Statement.OnError(var _, Reaction.Run(SourceText line)) -> line(file, line, scope);
                case Statement.OnError _ -> {}
                case Statement.Include include -> check(include.script(), scope);
            }
        }
    }

    private void line(String file, SourceText line, Scope scope) {
        if (faults.makeUnreadable(file, line.number()) || !isSet(file, line.open(), scope)) {
            return;
        }
        for (SourceText sample : samples(line, scope)) {
            try {
                lines.check(sample);
            } catch (BindException e) {
                faults.add(file, e.fault());
                return;
            }
        }
    }

    /** {@code line} with each combination of values that its variables can have, as far as they are known. */
    private static List<SourceText> samples(SourceText line, Scope scope) {
        Set<String> names = line.open().stream().map(OpenVariable::name).collect(Collectors.toSet());
        List<Map<String, String>> samples = names.isEmpty() ? List.of() : scope.samples(names);
        return samples.isEmpty()
                ? List.of(line)
                : samples.stream()
                        .filter(values -> ScriptLimits.fitIntoLine(line.open(), values))
                        .map(line::assuming)
                        .toList();
    }

    private boolean isSet(String file, List<OpenVariable> variables, Scope scope) {
        boolean all = true;
        for (OpenVariable variable : variables) {
            if (!scope.has(variable.name())) {
                faults.add(file, ScriptVariables.unknown(variable.name(), variable.position()));
                all = false;
            }
        }
        return all;
    }

    private boolean areSet(String file, List<Word> words, Scope scope) {
        return isSet(file, words.stream().flatMap(word -> word.open().stream()).toList(), scope);
    }

    private void let(String file, Statement.Let let, Scope scope) {
        Set<String> values = Scope.UNKNOWN;
        switch (let.value()) {
            case Value.Answer answer -> line(file, answer.line(), scope);
            case Value.Text text -> {
                if (areSet(file, List.of(text.word()), scope) && !text.word().isOpen()) {
                    values = Set.of(text.word().text());
                }
            }
            case Value.OfCluster value -> {}
        }
        scope.set(let.name(), values);
    }

    /** The values of variables in the condition are not assumed in its blocks, because it may exclude invalid ones. */
    private void choice(String file, Statement.If choice, Scope scope) {
        if (!choice.condition().isEmpty() && areSet(file, choice.condition(), scope)) {
            condition(file, choice.condition());
        }
        Set<String> examined = choice.condition().stream()
                .flatMap(word -> word.open().stream())
                .map(OpenVariable::name)
                .collect(Collectors.toSet());
        Scope then = scope.copy();
        Scope otherwise = scope.copy();
        then.forget(examined);
        otherwise.forget(examined);
        check(file, choice.then(), then);
        check(file, choice.otherwise(), otherwise);
        scope.join(then, otherwise);
    }

    private void condition(String file, List<Word> words) {
        try {
            Conditions.check(words);
        } catch (OperatorException e) {
            faults.add(file, BindException.of(e, words.getFirst()).fault());
        }
    }

    private void loop(String file, Statement.For loop, Scope scope) {
        boolean known = areSet(file, loop.words(), scope)
                && !loop.overMembers()
                && loop.words().stream().noneMatch(Word::isOpen);
        Scope body = scope.copy();
        Set<String> changed = new HashSet<>();
        addNames(loop.body(), changed);
        body.forget(changed);
        body.set(loop.name(), known ? new LinkedHashSet<>(Statement.For.values(loop.words())) : Scope.UNKNOWN);
        check(file, loop.body(), body);
        scope.join(scope.copy(), body);
    }

    /** Adds the names of the variables that {@code block} sets. */
    static void addNames(List<Statement> block, Set<String> names) {
        for (Statement statement : block) {
            switch (statement) {
                case Statement.Let let -> names.add(let.name());
                case Statement.If choice -> {
                    addNames(choice.then(), names);
                    addNames(choice.otherwise(), names);
                }
                case Statement.For loop -> {
                    names.add(loop.name());
                    addNames(loop.body(), names);
                }
                case Statement.Include include -> addNames(include.script().statements(), names);
                case Statement.Command command -> {}
                case Statement.OnError handler -> {}
            }
        }
    }
}
