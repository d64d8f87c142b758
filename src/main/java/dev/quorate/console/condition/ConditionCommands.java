package dev.quorate.console.condition;

import dev.quorate.console.line.PositionalWords;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;

/** The commands {@code wait} and {@code assert}. */
public record ConditionCommands(Conditions conditions) implements CommandGroup {

    private static final String GRAMMAR = """
                healthy              every voting member has a leader, and status finds no alarm or blocker
                quorum               the cluster has quorum
                exists KEY           the key exists
                leader == NAME       also !=
                revision >= N        also == != <= > <; revision N means revision >= N
                members == N         number of members that have started
                $name == 'text'      in scripts, the value of a variable
                not, and, or         combine conditions; not has the highest precedence, or the lowest

              """;

    private static final Argument<List<String>> CONDITION = Argument.oneOrMore(
            "condition",
            ValueTypes.TEXT
                    .named("condition")
                    .completing(CompletionKind.CONDITION)
                    .keeping(Secrecy.CONDITION),
            "for example healthy, or revision >= 100");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("wait", "Waits until a condition is true, and fails after a timeout")
                        .details(
                                "  wait healthy 60s\n  wait revision 1200 and leader == etcd1\n\nYou can add a timeout after"
                                        + " the condition. The default is 1m. Conditions:\n\n" + GRAMMAR)
                        .arguments(CONDITION)
                        .inScripts(line -> Conditions.checkTimed(PositionalWords.of(line)))
                        .runs(invocation -> conditions.await(PositionalWords.of(invocation), invocation::note)),
                CommandSpec.named("assert", "Fails if a condition is false, which stops a script")
                        .details("""
                              assert healthy and not exists /config/lock

                            Conditions:

                            """ + GRAMMAR)
                        .arguments(CONDITION)
                        .inScripts(line -> Conditions.check(PositionalWords.of(line)))
                        .runs(invocation -> conditions.require(PositionalWords.of(invocation))));
    }
}
