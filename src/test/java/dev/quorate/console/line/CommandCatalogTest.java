package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.testing.FakeInvocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.shell.core.InputReader;
import org.springframework.shell.core.command.Command;
import org.springframework.shell.core.command.CommandArgument;
import org.springframework.shell.core.command.CommandContext;
import org.springframework.shell.core.command.CommandOption;

class CommandCatalogTest {

    private static final InputReader NO_INPUT = new InputReader() {};

    private final List<String> ran = new ArrayList<>();
    private final IOException failure = new IOException("disk full");
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final CommandCatalog catalog = new CommandCatalog(List.of(
            CommandSpec.named("version", "Shows the version").runs(line -> ran.add("version")),
            CommandSpec.named("member add", "Adds a member")
                    .alias("member join")
                    .arguments(Argument.required("NAME", ValueTypes.TEXT, "its name"))
                    .flags(Flag.bool("learner", "no vote"), Flag.repeated("url", ValueTypes.TEXT, "a URL"))
                    .runs(line -> ran.add("member add")),
            CommandSpec.named("old", "Is hidden").hide().runs(line -> ran.add("old")),
            CommandSpec.named("fail", "Fails").runs(line -> {
                throw failure;
            })));

    @Test
    void listsCommandsInTheOrderOfTheirDeclaration() {
        assertThat(catalog.commands())
                .extracting(CommandSpec::words)
                .containsExactly("version", "member add", "old", "fail");
    }

    @Test
    void findsACommandByItsAliasButNoGroup() {
        assertThat(catalog.find("member join")).map(CommandSpec::words).contains("member add");
        assertThat(catalog.find("member")).isEmpty();
    }

    @Test
    void theContextHoldsTheLineAndAllCommands() throws BindException {
        CommandContext context = catalog.context(bind("member join etcd4 --learner --url a --url=b"), output, NO_INPUT);

        assertThat(context.parsedInput().commandName()).isEqualTo("member");
        assertThat(context.parsedInput().subCommands()).containsExactly("add");
        assertThat(context.parsedInput().options())
                .extracting(CommandOption::longName, CommandOption::value)
                .containsExactly(tuple("learner", "true"), tuple("url", "a"), tuple("url", "b"));
        assertThat(context.parsedInput().arguments())
                .extracting(CommandArgument::value)
                .containsExactly("etcd4");
        assertThat(context.commandRegistry().getCommands())
                .extracting(Command::getName)
                .containsExactlyInAnyOrder("version", "member add", "old", "fail");
    }

    @Test
    void theContextWritesToTheOutputOfTheLine() throws BindException {
        CommandContext context = catalog.context(bind("version"), output, NO_INPUT);

        context.outputWriter().append("größe").flush();

        assertThat(output.toString(StandardCharsets.UTF_8)).isEqualTo("größe");
    }

    @Test
    void runsAHiddenCommand() throws Exception {
        run("old");

        assertThat(ran).containsExactly("old");
    }

    @Test
    void runsALineThatDeclinesHelp() throws Exception {
        run("version --help=false");

        assertThat(ran).containsExactly("version");
    }

    @Test
    void throwsWhatTheCommandThrows() {
        assertThatThrownBy(() -> run("fail")).isSameAs(failure);
    }

    private ParsedLine bind(String text) throws BindException {
        return new Binder(catalog).bind(SourceText.ofArguments(List.of(text.split(" "))));
    }

    private void run(String text) throws Exception {
        ParsedLine line = bind(text);
        catalog.execute(catalog.context(line, output, NO_INPUT), new FakeInvocation(line, OutputFormat.SIMPLE));
    }
}
