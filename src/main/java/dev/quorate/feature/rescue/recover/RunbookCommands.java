package dev.quorate.feature.rescue.recover;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Nearest;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code runbook}. */
record RunbookCommands(ClusterChoice clusters) implements CommandGroup {

    private static final Argument<Optional<String>> NAME = Argument.optional(
            "name",
            ValueTypes.TEXT.named("name").completing(CompletionKind.RUNBOOK),
            "name of the runbook (default: list all runbooks)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("runbook", "Explains a type of failure and how to repair it")
                .group("Recovery")
                .details("""
                    No cluster or network is required.

                      runbook
                      runbook quorum-lost""")
                .arguments(NAME)
                .runs(this::show));
    }

    private void show(Invocation invocation) {
        Optional<String> name = invocation.get(NAME);
        if (name.isEmpty()) {
            invocation.print(new RunbookListView(Runbook.all()));
            return;
        }
        print(invocation, Runbook.named(name.get()).orElseGet(() -> nearest(invocation, name.get())));
    }

    private void print(Invocation invocation, Runbook runbook) {
        Runbook shown = clusters.savedInUse()
                .map(cluster -> runbook.withMembers(List.copyOf(cluster.members(List.of()))))
                .orElse(runbook);
        invocation.print(new RunbookView(shown));
        if (!shown.equals(runbook)) {
            invocation.note(
                    "The members in these commands are examples. To see which ones have failed, run 'recover'.");
        }
        clusters.hints().refusals(runbook.commands()).forEach(invocation::note);
    }

    private static Runbook nearest(Invocation invocation, String name) {
        Runbook nearest = Nearest.to(
                        name, Runbook.all().stream().map(Runbook::name).toList())
                .flatMap(Runbook::named)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "unknown runbook \"" + name + "\"",
                        Runbook.all().stream()
                                .map(Runbook::name)
                                .collect(Collectors.joining(", ", "choose one of: ", ""))));
        invocation.note("unknown runbook \"" + name + "\"; showing the closest match, " + nearest.name());
        return nearest;
    }
}
