package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.testing.FakeInvocation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.shell.core.command.Command;
import org.springframework.shell.core.command.CommandArgument;
import org.springframework.shell.core.command.CommandOption;
import org.springframework.shell.core.command.CommandParser;
import org.springframework.shell.core.command.ParsedInput;

class CommandCatalogTest {

    private final List<String> ran = new ArrayList<>();
    private final List<Invocation> received = new ArrayList<>();
    private final IOException failure = new IOException("disk full");
    private final CommandCatalog catalog = new CommandCatalog(List.of(
            CommandSpec.named("version", "Shows the version").runs(invocation -> ran.add("version")),
            CommandSpec.named("member add", "Adds a member")
                    .alias("member join")
                    .arguments(Argument.required("NAME", ValueTypes.TEXT, "its name"))
                    .flags(Flag.bool("learner", "no vote"), Flag.repeated("url", ValueTypes.TEXT, "a URL"))
                    .runs(received::add),
            CommandSpec.named("old", "Is hidden").hide().runs(invocation -> ran.add("old")),
            CommandSpec.named("fail", "Fails").runs(invocation -> {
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
    void eachRunOfAHandlerGetsItsOwnInvocation() throws Exception {
        ParsedCommand parsed = bind("member join etcd4");
        Invocation first = new FakeInvocation(parsed, OutputFormat.SIMPLE);
        Invocation second = new FakeInvocation(parsed, OutputFormat.JSON);

        catalog.execute(parsed, first);
        catalog.execute(parsed, second);

        assertThat(received).containsExactly(first, second);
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

    private ParsedCommand bind(String text) throws BindException {
        return new Binder(catalog).bind(SourceText.ofArguments(List.of(text.split(" "))));
    }

    private void run(String text) throws Exception {
        ParsedCommand parsed = bind(text);
        catalog.execute(parsed, new FakeInvocation(parsed, OutputFormat.SIMPLE));
    }

    @Test
    void theRegistryHasTheDescriptionTheGroupAndTheOptions() {
        Command registered = catalog.entry(catalog.find("member add").orElseThrow());

        assertThat(registered.getDescription()).isEqualTo("Adds a member");
        assertThat(registered.getGroup()).isEqualTo("Console");
        assertThat(registered.getOptions())
                .extracting(CommandOption::longName, CommandOption::description, CommandOption::type)
                .containsExactly(tuple("learner", "no vote", Boolean.class), tuple("url", "a URL", String.class));
    }

    @Test
    void theBinderIsTheParserOfSpringShell() {
        CommandParser parser = new Binder(catalog);

        ParsedInput input = parser.parse("member join --learner 'a b' --url -1 -wjson");

        assertThat(input.commandName()).isEqualTo("member");
        assertThat(input.subCommands()).containsExactly("add");
        assertThat(input.arguments()).extracting(CommandArgument::value).containsExactly("a b");
        assertThat(input.options())
                .extracting(option -> option.longName() + "=" + option.value())
                .containsExactly("learner=true", "url=-1", "write-out=json");
        assertThatThrownBy(() -> parser.parse("member add")).hasMessage("member add needs <NAME>");
    }
}
