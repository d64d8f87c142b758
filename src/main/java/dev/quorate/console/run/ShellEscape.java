package dev.quorate.console.run;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.ValueTypes;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/** The command {@code !}, which runs the rest of its line in the system's shell. */
public final class ShellEscape implements CommandGroup {

    private static final Argument<String> TEXT =
            Argument.required("command", ValueTypes.SHELL, "the shell command; a ; ends it, except inside parentheses");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("!", "Runs a shell command")
                .details("""
                        Example: !ls -l snapshots/*.db
                        """)
                .effect(Effect.WRITES)
                .onProtected(OnProtected.RUNS)
                .arguments(TEXT)
                .hide()
                .runs(ShellEscape::run));
    }

    private static void run(Invocation invocation) throws Exception {
        if (invocation.dryRun()) {
            invocation.note("dry run: not run: " + invocation.get(TEXT));
            return;
        }
        Streams streams = CommandInvocation.streams(invocation);
        try (var _ = invocation.lendTerminal();
                SystemShell shell = SystemShell.start(
                        invocation.get(TEXT),
                        Redirect.INHERIT,
                        streams.out(),
                        streams.surface().terminal())) {
            shell.await();
        }
    }
}
