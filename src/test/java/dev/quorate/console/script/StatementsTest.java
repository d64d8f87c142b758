package dev.quorate.console.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.console.run.Commands;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.ShellEscape;
import dev.quorate.console.run.ShellFixture;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statements of scripts other than commands. The command {@code say} prints its words and remembers them. */
class StatementsTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");
    private final List<String> said = new ArrayList<>();
    private ShellFixture shell;

    @BeforeEach
    void makeShell() {
        shell = new ShellFixture(
                home,
                CommandSpec.named("say", "Says words")
                        .arguments(Commands.REST)
                        .flags(Commands.PREFIX)
                        .runs(this::say));
    }

    private void say(Invocation invocation) throws IOException {
        String words = String.join("|", invocation.get(Commands.REST));
        said.add(words);
        invocation.output().write((words.replace('|', '\n') + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text);
    }

    private Outcome run(String text, String... flags) throws IOException {
        return shell.run("run " + file("a.q", text) + " " + String.join(" ", flags), streams);
    }

    /** Runs {@code text}, which must succeed, and returns what was said. */
    private List<String> said(String text, String... flags) throws IOException {
        Outcome outcome = run(text, flags);

        assertThat(streams.error()).isEmpty();
        assertThat(outcome.status()).isZero();
        return said;
    }

    @Test
    void choosesByTheStateOfTheCluster() throws IOException {
        shell.facts.healthy = 2;

        assertThat(said("""
                if healthy
                  say fine
                else if quorum and leader == etcd1
                  say "one is missing"
                else
                  say down
                end
                if not quorum; say never; end
                """)).containsExactly("one is missing");
    }

    @Test
    void goesThroughMembersWordsAndTheLinesOfAnAnswer() throws IOException {
        assertThat(said("""
                for m in members
                  for n in 1 '2 3'
                    say $m ${n}x
                  end
                end
                let keys = say /a '' '/b c'
                for k in $keys; say "<$k>"; end
                """))
                .containsExactly(
                        "etcd1|1x",
                        "etcd1|2 3x",
                        "etcd2|1x",
                        "etcd2|2 3x",
                        "etcd3|1x",
                        "etcd3|2 3x",
                        "/a||/b c",
                        "</a>",
                        "</b c>");
    }

    @Test
    void checksEachLineOfAGivenListOnItsOwn() throws IOException {
        assertThat(said("for n in $list; get a --limit $n; say $n; end", "--set $'list=5\\n6'"))
                .containsExactly("5", "6");
    }

    @Test
    void setsVariablesToTextsAnswersAndValuesOfTheCluster() throws IOException {
        assertThat(said("""
                let text = 'a b'
                let number = 5
                let answer = say $text x
                let before = revision
                let copy = "$answer/$number"
                say $copy $before $status
                """)).containsExactly("a b|x", "a b\nx/5|42|0");
    }

    @Test
    void aLetCanUseTheValueItReplaces() throws IOException {
        assertThat(said("let dir = '/a'\nlet dir = \"$dir/b\"\nsay $dir")).containsExactly("/a/b");
    }

    @Test
    void replacesWhatLetSetsByWhatIsGiven() throws IOException {
        assertThat(said("let key = '/a'\nlet id = say never\nsay $key $id", "--set key=/b --set id=7"))
                .containsExactly("/b|7");
    }

    @Test
    void refusesToReplaceTheVariableOfALoop() throws IOException {
        Outcome outcome = run("for x in a b; say $x; end", "--set x=c");

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(said).isEmpty();
        assertThat(streams.error().getFirst())
                .isEqualTo(home.resolve("a.q")
                        + ":1:5: --set x would override the variable of this for loop (omit --set x, or rename the"
                        + " loop variable)");
    }

    @Test
    void aValueIsAlwaysOneWordAndNeverAFlagOrACommand() throws IOException {
        assertThat(said("""
                let x = say -- '--prefix; say "injected" > $(file)'
                say $x ${env:HOME}
                if $x == healthy or $x == "$x"; say $given; end
                """, "--set given=--prefix"))
                .containsExactly(
                        "--prefix; say \"injected\" > $(file)",
                        "--prefix; say \"injected\" > $(file)|/srv/ann",
                        "--prefix");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "say a; gte b | 1:8: unknown command \"gte\" (did you mean get?)",
                "say $x; let x = 1 | 1:5: unknown variable ${x}",
                "if healthy; let x = 1; end; say $x | 1:33: unknown variable ${x}",
                "for n in 5 x; get a --limit $n; end | 1:21: invalid value \"x\" for --limit: expected an integer",
                "let n = 'ten'; get a --limit $n | 1:22: invalid value \"ten\" for --limit: expected an integer",
                "let n = 'ten'; for m in members; get $m --limit $n; end | 1:41: invalid value \"ten\" for --limit: expected an",
                "let c = 'del'; $c a | 1:16: a variable cannot be used as a command name",
                "let c = 'rm'; $c a | 1:15: a variable cannot be used as a command name",
                "if healthy; say a | 1:1: if has no matching end",
                "say a; end | 1:8: end without a matching if or for",
                "if healthy; else; else; end | 1:19: unexpected else",
                "for x in; end | 1:7: invalid for statement",
                "let x=1 | 1:5: invalid let statement",
                "let x = text | 1:9: unknown command \"text\"",
                "if revision >= soon; end | 1:16: \"soon\" is not an integer, which >= requires here",
                "assert helthy | 1:8: unknown condition \"helthy\"",
                "wait healthy soon | 1:14: unexpected word \"soon\"",
                "let s = say 1; wait revision $s 5x | 1:33: unexpected word \"5x\"",
                "on-error gte a | 1:10: unknown command \"gte\"",
                "include no/such | 1:9: script ",
                "let status = 1 | 1:5: the name status is reserved for the exit status of the last command",
                "for n in 1; say a; end > out | 1:24: \">\" needs the output of a command, but end has no output",
                "let x = 'a' > out | 1:13: \">\" needs the output of a command, but let has no output"
            })
    void findsEveryFaultBeforeTheFirstLineRuns(String text, String fault) throws IOException {
        Outcome outcome = run(text);

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(said).isEmpty();
        assertThat(streams.error().getFirst()).startsWith(home.resolve("a.q") + ":" + fault);
        assertThat(streams.error()).hasSize(2).last().asString().endsWith("has an error; nothing was run");
    }

    @Test
    void acceptsLinesThatAConditionProtectsFromInvalidValues() throws IOException {
        assertThat(said("let n = ''\nif $n != ''\n  get a --limit $n\nend\nsay done"))
                .containsExactly("done");
    }

    @Test
    void checksValuesThatAreKnownOnlyLaterWhenTheyAreUsed() throws IOException {
        run("let n = say ten\nget a --limit $n");

        assertThat(said).containsExactly("ten");
        assertThat(streams.error())
                .containsExactly(
                        "Error: " + home.resolve("a.q") + ":2: invalid value \"ten\" for --limit: expected an integer");
    }

    @Test
    void checksFiltersOfALineOnceItsEffectIsKnown() throws IOException {
        shell = new ShellFixture(
                home,
                CommandSpec.named("touch", "Touches")
                        .arguments(Commands.NAME)
                        .effect(
                                Effect.WRITES,
                                values -> values.get(Commands.NAME).isEmpty() ? Effect.READS : Effect.WRITES)
                        .runs(invocation -> said.add("touched")));

        run("for m in members; touch $m | count; end");

        assertThat(said).isEmpty();
        assertThat(streams.error().getFirst())
                .isEqualTo("Error: " + home.resolve("a.q")
                        + ":1: | count works only with read-only commands, and touch makes changes");
    }

    @Test
    void runsIncludedFilesAsPartOfTheScript() throws IOException {
        Files.createDirectory(home.resolve("lib"));
        file("lib/names.q", "include more.q\nlet name = 'x'");
        file("lib/more.q", "say $who");

        assertThat(said("let who = 'ann'\ninclude lib/names.q\nsay $name")).containsExactly("ann", "x");
    }

    @Test
    void placesFaultsAndFailuresInTheIncludedFile() throws IOException {
        Path inner = file("inner.q", "say a\ngte b");
        run("include inner.q");
        file("inner.q", "say a\nfail x");
        run("include inner.q");
        file("inner.q", "include a.q");
        run("include inner.q");

        assertThat(streams.error())
                .contains(
                        inner + ":2:1: unknown command \"gte\" (did you mean get?)",
                        "Error: " + home.resolve("a.q") + ":1: " + inner + ":2: no x")
                .anyMatch(line -> line.contains("would run itself in an endless loop"));
        assertThat(said).containsExactly("a");
    }

    @Test
    void continuesAfterAFailureIfToldTo() throws IOException {
        Outcome outcome = run("""
                on-error continue
                let x = fail x
                if $status == 2 and $x == ''; say "status $status"; end
                on-error stop
                fail y
                say never
                """);

        assertThat(outcome.status()).isEqualTo(2);
        assertThat(said).containsExactly("status 2");
        assertThat(streams.error()).contains("Error: " + home.resolve("a.q") + ":5: no y");
    }

    @Test
    void runsNoLineWithAVariableThatCouldNotBeSet() throws IOException {
        run("on-error continue\nlet x = fail x\nsay $x\nlet y = \"$x/y\"\nsay $y\nlet x = 'z'\nsay $x");

        assertThat(said).containsExactly("z");
        assertThat(streams.error())
                .contains("Error: " + home.resolve("a.q")
                        + ":3: $x has no value, because the command that sets it failed or was skipped");
    }

    @Test
    void runsALineBeforeAFailureEndsTheScript() throws IOException {
        Outcome outcome = run("let who = 'ann'\non-error say \"call $who, $status\"\nfail x\nsay never");

        assertThat(outcome.status()).isEqualTo(2);
        assertThat(said).containsExactly("call ann, 2");
        assertThat(streams.error()).containsExactly("Error: " + home.resolve("a.q") + ":3: no x", "Hint: try again");
    }

    @Test
    void reportsTheFailureAfterWhichOnErrorExits() throws IOException {
        Outcome outcome = run("on-error exit 7\nfail x");

        assertThat(outcome.status()).isEqualTo(7);
        assertThat(streams.error()).startsWith("Error: " + home.resolve("a.q") + ":2: no x", "Hint: try again");
    }

    @Test
    void waitsAndAsserts() throws IOException {
        Outcome outcome = run("wait revision 50 5s\nassert quorum\nassert members == 5\nsay never");

        assertThat(outcome.status()).isEqualTo(1);
        assertThat(streams.error().getLast())
                .isEqualTo("Error: " + home.resolve("a.q") + ":3: assertion failed: members == 5: members is 3");
    }

    @Test
    void asksBeforeEachLineIfToldTo() throws IOException {
        streams.answering("", "s", "what?", "a");

        assertThat(said("say 1; say 2; say 3; say 4", "--step")).containsExactly("1", "3", "4");
        assertThat(streams.asked()).hasSize(4).first().asString().contains("a.q:1: say 1", "Run it?");
    }

    @Test
    void startsFromALineWithWhatItNeedsOfThoseBefore() throws IOException {
        String script = """
                let a = 'x'
                let b = say read
                say never
                if healthy
                  let c = 1
                else
                  let c = 2
                end
                say $a $b
                """;

        assertThat(said(script, "--from 9")).containsExactly("read", "x|read");
        said.clear();
        run(script, "--from 5");

        assertThat(said).isEmpty();
        Path file = home.resolve("a.q");
        assertThat(streams.error())
                .containsExactly("Error: " + file
                        + " cannot start from line 5: no top-level statement starts at that line; the nearest ones"
                        + " start at lines 4 and 9");
    }

    @Test
    void explainsStatementsThatAreTypedAsCommands() {
        shell.run("if healthy", streams);

        assertThat(streams.error())
                .containsExactly(
                        "Error: if is a script statement, not a command",
                        "Hint: put it in a script and use run FILE; for the script syntax, see help run");
    }

    @Test
    void commandsOfTheSystemsShellSeeTheVariables() throws IOException {
        assertThat(said("""
                let x = 'two; echo injected'
                let y = say "one" "$x" | grep -F "$x$given" | tr a-z A-Z
                say $y
                """, "--set given=")).containsExactly("one|two; echo injected", "TWO; ECHO INJECTED");
    }

    @Test
    void aValueIsNeverPartOfAShellCommand() throws IOException {
        shell = new ShellFixture(home, new ShellEscape().commands().getFirst());

        run("let c = 'x; touch injected'\nlet y = ! \"echo $c\"");

        assertThat(streams.error().getFirst())
                .startsWith(home.resolve("a.q")
                        + ":2:11: the values of variables could be run as part of this shell command");
    }

    @Test
    void givesTheSystemsShellNoValueThatIsTooLong() throws IOException {
        String set = "let long = '" + "x".repeat(1 << 17) + "'\n";

        assertThat(said(set + "let y = say a | tr a b\nsay $y\n")).containsExactly("a", "b");
        assertThat(run(set + "say a | grep \"$long\"\n").status()).isEqualTo(ExitCode.INVALID_INPUT.status());
        assertThat(streams.error()).anyMatch(line -> line.contains("$long") && line.contains("larger than 128 KiB"));
    }

    @Test
    void failsAfterItContinuedUnlessItSaysOtherwise() throws IOException {
        assertThat(run("on-error continue; fail x; say 1").status()).isEqualTo(2);
        assertThat(run("on-error continue; fail x; exit 0").status()).isZero();
    }
}
