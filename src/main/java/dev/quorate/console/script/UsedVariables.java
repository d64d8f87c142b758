package dev.quorate.console.script;

import dev.quorate.console.line.SourceText;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the variables that statements may use before they set them. */
final class UsedVariables {

    private static final Pattern IN_SHELL = Pattern.compile("\\$\\{?(\\w+)");

    private UsedVariables() {}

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
                case Statement.Include include -> used = before(include.script().statements(), used);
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
