package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.environment.UserHome;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.SettingName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class HomePathTest {
    private static final Argument<String> KEY = Argument.required("key", ValueTypes.KEY, "a key");
    private static final Argument<List<String>> FILES = Argument.rest("file", ValueTypes.FILE, "files");

    private final Binder binder = new Binder(new CommandCatalog(
            List.of(CommandSpec.named("load", "Loads").arguments(KEY, FILES).runs(invocation -> {}))));

    @Test
    void aTildeIsTheHomeDirectoryOnlyInAPathWithoutQuotes() throws BindException {
        Path home = UserHome.ofThisProcess();

        ParsedCommand parsed = binder.bind(
                Lexer.lex("load ~/key ~/a '~/b' --cacert ~/ca.pem").lines().getFirst());

        assertThat(parsed.get(KEY)).isEqualTo("~/key");
        assertThat(parsed.get(FILES)).containsExactly(home + "/a", "~/b");
        assertThat(parsed.settings().find(SettingName.CACERT)).contains(home + "/ca.pem");
    }

    @Test
    void aTildeThatAShellLeftIsKept() throws BindException {
        assertThat(binder.bind(SourceText.ofArguments(List.of("load", "k", "~/a")))
                        .get(FILES))
                .containsExactly("~/a");
    }

    @Test
    void theValueOfASettingIsAPathIfItsFlagTakesOne() throws BindException {
        var setting = Argument.required("setting", ValueTypes.TEXT.completing(CompletionKind.SETTING), "a name");
        var value = Argument.required("value", ValueTypes.TEXT, "its value");
        var set = new Binder(new CommandCatalog(List.of(
                CommandSpec.named("set", "Sets").arguments(setting, value).runs(_ -> {}))));

        assertThat(Lexer.lex("set password-file ~/pw; set cert '~/pw'; set secret-words ~/pw")
                        .lines())
                .map(line -> set.bindOrFail(line).get(value))
                .containsExactly(UserHome.ofThisProcess() + "/pw", "~/pw", "~/pw");
    }
}
