package dev.quorate.console.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.Commands;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.ShellFixture;
import dev.quorate.kernel.command.CommandSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shell operators next to the arguments of a command. */
class ScriptOperatorsTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");

    private Outcome run(String text) throws IOException {
        var shell = new ShellFixture(
                home,
                CommandSpec.named("say", "Says words")
                        .arguments(Commands.REST)
                        .flags(Commands.PREFIX)
                        .runs(_ -> {}));
        return shell.run("run " + Files.writeString(home.resolve("a.q"), text), streams);
    }

    @ParameterizedTest
    @CsvSource({
        "put k a>FILE, 8",
        "put k >FILE, 7",
        "put k a>>FILE, 8",
        "put k a|cat, 8",
        "del a>FILE, 6",
        "del a|cat, 6",
        "get k>FILE, 6",
        "say --password a>FILE, 17"
    })
    void refusesAnOperatorThatMayBePartOfAnArgument(String line, int column) throws IOException {
        Outcome outcome = run(line.replace("FILE", home.resolve("out").toString()));

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(streams.error().getFirst())
                .startsWith(home.resolve("a.q") + ":1:" + column + ": ")
                .contains("quote the whole argument");
        assertThat(home.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"put k a >FILE", "put k 'a>b'", "put k a | cat", "get k|cat", "member list>FILE"})
    void takesOtherOperatorsSilently(String line) throws IOException {
        run(line.replace("FILE", home.resolve("out").toString()));

        assertThat(streams.error()).isEmpty();
    }
}
