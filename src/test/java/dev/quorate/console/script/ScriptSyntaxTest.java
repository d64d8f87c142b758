package dev.quorate.console.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.Commands;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.ShellFixture;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts from before shell operators and variables without braces. */
class ScriptSyntaxTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");
    private final List<String> said = new ArrayList<>();

    private Outcome run(String text, String flags) throws IOException {
        var shell = new ShellFixture(
                home,
                CommandSpec.named("say", "Says words")
                        .arguments(Commands.REST)
                        .flags(Commands.PREFIX)
                        .runs(this::say));
        return shell.run("run " + Files.writeString(home.resolve("a.q"), text) + " " + flags, streams);
    }

    private void say(Invocation invocation) {
        List<String> words = invocation.get(Commands.REST);
        boolean file = ValueFile.named(words.getLast(), invocation).isPresent();
        said.add(String.join(" / ", words)
                + (invocation.get(Commands.PREFIX) ? " with prefix" : "")
                + (file ? " as file" : ""));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '§', textBlock = """
        say a>b => a>b
        say a >> b | c & => a / >> / b / | / c / &
        say a<<b (c) `d` $(e) => a<<b / (c) / `d` / $(e)
        say "$2a$10$abc" $x => $2a$10$abc / $x
        say $'a\\n' => $a\\n
        say ${x} "<${x}>" '${x}' \\${x} => 1 2 / <1 2> / ${x} / ${x}
        say "a\\"\\$\\n" a\\ b a#b # c => a"$\\n / a b / a#b
        say a ${flag} => a with prefix
        say @./a.q => @./a.q
        """)
    void firstSyntaxKeepsOperatorsAsText(String line, String expected) throws IOException {
        Outcome outcome = run(line, "--syntax 1 --set 'x=1 2' --set flag=--prefix");

        assertThat(streams.error()).isEmpty();
        assertThat(outcome.status()).isZero();
        assertThat(said).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"let a = 1", "! true", "say 'a", "say \"a", "say ${y}", "say ${x", "say a\\"})
    void firstSyntaxRefusesWhatItAlwaysDid(String line) throws IOException {
        Outcome outcome = run("say 1\n" + line, "--syntax 1");

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(streams.error().getFirst()).startsWith(home.resolve("a.q") + ":2:");
        assertThat(said).isEmpty();
    }

    @Test
    void firstSyntaxAppliesToTheScriptsThatAScriptRuns() throws IOException {
        Path inner = Files.writeString(home.resolve("b.q"), "say $a|b");

        run("run " + inner, "--syntax 1");

        assertThat(said).containsExactly("$a|b");
    }

    @ParameterizedTest
    @ValueSource(strings = {">/dev/null", "2>&1", "|cat", "&"})
    void firstSyntaxNeverTakesAnOperatorForTheEndOfARange(String operator) throws IOException {
        Outcome outcome = run("del /a " + operator, "--syntax 1 --yes");

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(streams.error().getFirst())
                .contains(":1:8: \"" + operator + "\" would be treated as the end of the key range");
    }

    @Test
    void echoHidesAllOfAPasswordWithAnOperator() throws IOException {
        run("say a --password top>secret", "--syntax 1 --echo");

        assertThat(streams.error().getFirst()).isEqualTo("+ say a --password ***");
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
        Outcome outcome = run(line.replace("FILE", home.resolve("out").toString()), "");

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(streams.error().getFirst())
                .startsWith(home.resolve("a.q") + ":1:" + column + ": ")
                .contains("quote the whole argument");
        assertThat(home.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"put k a >FILE", "put k 'a>b'", "put k a | cat", "get k|cat", "member list>FILE"})
    void takesOtherOperatorsSilently(String line) throws IOException {
        run(line.replace("FILE", home.resolve("out").toString()), "");

        assertThat(streams.error()).isEmpty();
    }
}
