package dev.quorate.console.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.Commands;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.ShellFixture;
import dev.quorate.kernel.command.CommandSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values of variables in texts that a command parses again, as {@code txn} does. */
class ReparsedTextTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");

    private int run(ShellFixture shell, String text, String flags) throws IOException {
        Path file = Files.writeString(home.resolve("a.q"), text);
        return shell.run("run " + file + " " + flags, streams).status();
    }

    @Test
    void refusesValuesThatCouldChangeATextThatIsParsedAgain() throws IOException {
        List<String> ran = new ArrayList<>();
        ShellFixture shell = new ShellFixture(
                home,
                CommandSpec.named("txn", "Runs requests")
                        .arguments(Commands.REST)
                        .readsInput()
                        .reparses(values -> true)
                        .runs(invocation -> ran.add("txn")));

        for (String script :
                List.of("txn <<END\ndel $v\nEND", "txn \"del $v\"", "let v = '/ --prefix'\ntxn <<END\ndel $v\nEND")) {
            assertThat(run(shell, script, "--set 'v=/ --prefix'")).isNotZero();
            assertThat(streams.error()).anyMatch(line -> line.contains("which could change what the command does"));
            streams.error().clear();
        }
        assertThat(ran).isEmpty();

        assertThat(run(shell, "let v = '/a-b'\ntxn <<END\ndel $v\nEND", "")).isZero();
        assertThat(ran).hasSize(1);
    }
}
