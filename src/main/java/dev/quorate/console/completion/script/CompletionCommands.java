package dev.quorate.console.completion.script;

import dev.quorate.console.line.Binder;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.RawText;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.shell.core.command.completion.CompletionContext;
import org.springframework.shell.core.command.completion.CompletionProposal;
import org.springframework.shell.core.command.completion.CompletionProvider;

/**
 * The command {@code completion SHELL}, and the hidden {@code __complete} that its scripts call.
 *
 * <p>The suppliers are called when a line runs: both objects need the list of commands, which includes these.
 */
public record CompletionCommands(
        Sessions sessions, SessionResolver resolver, Supplier<Binder> binder, Supplier<CompletionProvider> completion)
        implements CommandGroup {

    private static final Argument<Shell> SHELL =
            Argument.required("shell", ValueTypes.choice(Shell.class), "bash, zsh or fish");
    /** The command that a shell runs at Tab. */
    public static final String PROPOSES = "__complete";

    private static final Argument<List<String>> WORDS =
            Argument.rest("word", ValueTypes.BYTES, "the words of the command up to the cursor, after --");

    private static final Flag<Optional<Shell>> ASKING = Flag.optional(
                    "shell", ValueTypes.choice(Shell.class), "the shell that asks")
            .hide();
    private static final Flag<String> BREAKS = Flag.value(
                    "breaks", ValueTypes.TEXT, "", "the characters at which readline begins a word")
            .hide();

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("completion", "Prints a completion script for a shell")
                        .example("completion bash > quorate.bash")
                        .details("""
                                source <(quorate completion bash)                                   # in ~/.bashrc
                                quorate completion zsh > "${fpath[1]}/_quorate"                     # once
                                quorate completion fish > ~/.config/fish/completions/quorate.fish   # once

                              The script completes commands, flags, flag values, files and contexts. It also completes the keys, members, leases and users of the cluster.""")
                        .arguments(SHELL)
                        .runs(this::script),
                CommandSpec.named(PROPOSES, "Suggests completions for the last word of a command")
                        .arguments(WORDS)
                        .flags(ASKING, BREAKS)
                        .hide()
                        .runs(this::propose));
    }

    private void script(Invocation invocation) throws IOException {
        String script = invocation.get(SHELL).script(binder.get().catalog());
        invocation.output().write(script.getBytes(StandardCharsets.UTF_8));
    }

    private void propose(Invocation invocation) throws IOException {
        CompletionAnswer answer =
                CompletionAnswer.to(invocation.get(ASKING), invocation.get(BREAKS), invocation.wordsAfterDashes());
        List<Word> words = SourceText.ofArguments(answer.words()).words();
        if (words.isEmpty()) {
            return;
        }
        List<Word> before = words.subList(0, words.size() - 1);
        sessions.change(resolver.overlay(sessions.standing(), binder.get().settings(before)));
        var context = new CompletionContext(
                answer.words(), before.size(), words.getLast().text().length(), null, null);
        for (CompletionProposal proposal : completion.get().apply(context)) {
            invocation.output().write(RawText.bytes(answer.row(proposal)));
        }
    }
}
