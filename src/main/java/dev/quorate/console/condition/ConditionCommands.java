package dev.quorate.console.condition;

import dev.quorate.console.line.PositionalWords;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;

/** The commands {@code wait} and {@code assert}. */
public final class ConditionCommands implements CommandGroup {

    private static final String GRAMMAR = """
              healthy              every voting member answers and has a leader, and there is no alarm
              quorum               the cluster has a quorum
              exists KEY           the key exists
              leader == NAME       also !=
              revision >= N        also == != <= > <; revision N is short for it
              members == N         number of members that have started
              $name == 'text'      in scripts, the value of a variable
              not, and, or         combine conditions; not binds tightest, then and, then or

            """;

    private static final Argument<List<String>> CONDITION = Argument.oneOrMore(
            "condition",
            ValueTypes.TEXT.named("condition").keeping(Secrecy.CONDITION),
            "such as healthy, or revision >= 100");

    private final Conditions conditions;

    public ConditionCommands(Conditions conditions) {
        this.conditions = conditions;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("wait", "Waits until a condition holds, and fails if it does not in time")
                        .details("""
                              wait healthy 60s
                              wait revision 1200 and leader == etcd1

                            The time to wait may follow the condition; it is 1m by default. Conditions:

                            """ + GRAMMAR)
                        .arguments(CONDITION)
                        .inScripts(line -> Conditions.checkTimed(PositionalWords.of(line)))
                        .runs(line -> conditions.await(PositionalWords.of(line), line::note)),
                CommandSpec.named("assert", "Fails if a condition does not hold, which ends a script")
                        .details("""
                              assert healthy and not exists /config/lock

                            Conditions:

                            """ + GRAMMAR)
                        .arguments(CONDITION)
                        .inScripts(line -> Conditions.check(PositionalWords.of(line)))
                        .runs(line -> conditions.require(PositionalWords.of(line))));
    }
}
