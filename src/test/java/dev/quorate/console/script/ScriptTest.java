package dev.quorate.console.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.Word;
import dev.quorate.console.run.Commands;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.ShellFixture;
import dev.quorate.kernel.command.CommandSpec;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");

    private Path script(String text) throws IOException {
        return Files.writeString(home.resolve("deploy.q"), text);
    }

    @Test
    void runsEveryLine() throws IOException {
        ShellFixture shell = new ShellFixture(home);

        Outcome outcome = shell.run("run " + script("put a 1\n\n# comment\nget a; del a"), streams);

        assertThat(outcome.succeeded()).isTrue();
        assertThat(shell.commands.ran).containsExactly("put", "get", "del");
    }

    @Test
    void listsAllFaultsAndRunsNothing() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("put a 1\ngte a\nput ${who} 2\ndel\nget a --limit x\nget 'open");

        Outcome outcome = shell.run("run " + file, streams);

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(shell.commands.ran).isEmpty();
        assertThat(streams.error())
                .containsExactly(
                        file + ":2:1: unknown command \"gte\" (did you mean get?)",
                        file + ":3:5: unknown variable ${who} (add --set who=VALUE, or write \\$ for a literal $)",
                        file + ":4:1: del needs <key> (usage: del <key> [range_end] [flags])",
                        file + ":5:7: invalid value \"x\" for --limit: expected an integer",
                        file + ":6:5: missing closing single quote",
                        "Error: " + file + " has 5 errors; nothing was run");
    }

    @Test
    void stopsAtTheFirstFailureWithItsPlaceAndStatus() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("put a 1\n\nfail x\nput b 2");

        Outcome outcome = shell.run("run " + file, streams);

        assertThat(outcome.status()).isEqualTo(2);
        assertThat(shell.commands.ran).containsExactly("put");
        assertThat(streams.error()).containsExactly("Error: " + file + ":3: no x", "Hint: try again");
    }

    @Test
    void goesOnIfToldToAndFailsAllTheSame() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("fail x\nput b 2\ncrash");

        Outcome outcome = shell.run("run --keep-going " + file, streams);

        assertThat(outcome.status()).isEqualTo(2);
        assertThat(shell.commands.ran).containsExactly("put");
        assertThat(streams.error())
                .contains("Error: " + file + ":1: no x")
                .endsWith("Error: 2 of 3 commands in " + file + " failed");
    }

    @Test
    void fillsInVariables() throws IOException {
        List<String> looked = new ArrayList<>();
        ShellFixture shell = new ShellFixture(
                home,
                CommandSpec.named("look", "Looks")
                        .arguments(Commands.NAME)
                        .runs(invocation -> looked.add(invocation.get(Commands.NAME))));

        shell.run("run " + script("look ${a}\nlook ${env:HOME}") + " --set 'a=x y, z'", streams);

        assertThat(streams.error()).isEmpty();
        assertThat(looked).containsExactly("x y, z", "/srv/ann");
    }

    @Test
    void echoesLinesAsWrittenWithoutSecrets() throws IOException {
        ShellFixture shell = new ShellFixture(home);

        shell.run("run --echo " + script("put a ${env:HOME}\nget 'a b' --password s3cret"), streams);

        assertThat(streams.error()).containsExactly("+ put a ${env:HOME}", "+ get 'a b' --password ***");
    }

    @Test
    void endsEarlyWithExit() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("put a 1\nexit 7\nput b 2");

        Outcome outcome = shell.run("run " + file, streams);

        assertThat(outcome).isEqualTo(new Outcome(7, false));
        assertThat(shell.commands.ran).containsExactly("put");
    }

    @Test
    void keepsChangesOfTheSessionToItself() throws IOException {
        List<Boolean> hex = new ArrayList<>();
        List<ShellFixture> self = new ArrayList<>();
        ShellFixture shell = new ShellFixture(
                home,
                CommandSpec.named("turn", "Turns").runs(invocation -> {
                    var sessions = self.getFirst().sessions;
                    var session = sessions.standing();
                    sessions.change(new dev.quorate.session.Session(
                            java.util.Optional.of("other"), session.etcd(), session.options()));
                }),
                CommandSpec.named("look", "Looks")
                        .runs(invocation -> hex.add(
                                self.getFirst().sessions.current().cluster().isPresent())));
        self.add(shell);

        shell.run("run --debug " + script("look\nturn\nlook"), streams);
        shell.run("look", streams);

        assertThat(hex).containsExactly(false, true, false);
    }

    @Test
    void tellsThePlaceInEachScriptOfAChain() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path inner = Files.writeString(home.resolve("inner.q"), "fail x");
        Path outer = script("put a 1\nrun " + inner);

        Outcome outcome = shell.run("run " + outer, streams);

        assertThat(outcome.status()).isEqualTo(2);
        assertThat(streams.error().getFirst()).isEqualTo("Error: " + outer + ":2: " + inner + ":1: no x");
    }

    @Test
    void failsOnAScriptThatIsNotThere() {
        ShellFixture shell = new ShellFixture(home);

        Outcome outcome = shell.run("run /no/such/file", streams);

        assertThat(outcome.status()).isEqualTo(6);
        assertThat(streams.error()).containsExactly("Error: script /no/such/file does not exist");
    }

    @Test
    void listsOperatorsOfTheShellAsFaultsAndRunsNothing() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("put a 1\ndel a </dev/null\nget a 2>&1 | head\ngte b&\n");

        Outcome outcome = shell.run("run " + file, streams);

        assertThat(outcome.status()).isEqualTo(128);
        assertThat(shell.commands.ran).isEmpty();
        assertThat(streams.error())
                .containsExactly(
                        file
                                + ":2:7: an unquoted \"<\" is a shell operator, and redirection is not supported here (to read"
                                + " a value from a file: put --from-file FILE; to use < as data, quote it: '<')",
                        file
                                + ":3:7: an unquoted \"2>&1\" is a shell operator, and redirection is not supported here (omit"
                                + " it, because errors and notes always go to the terminal; to use it as data, quote it: '2>&1')",
                        file
                                + ":4:6: an unquoted \"&\" is a shell operator, and running in the background is not supported"
                                + " here (& starts a job only in the interactive console, at the end of a command; to use it"
                                + " as data, quote it: '&')",
                        "Error: " + file + " has 3 errors; nothing was run");
    }

    @Test
    void showsTheFirstOfVeryManyFaultsWithinSeconds() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("gte a <b\ngte a\n".repeat(50_000));

        Duration before = processorTime();
        shell.run("run " + file, streams);

        assertThat(processorTime().minus(before)).isLessThan(Duration.ofSeconds(20));

        assertThat(streams.error()).hasSize(102);
        assertThat(streams.error().get(100)).isEqualTo("... and 99900 more");
        assertThat(streams.error().getLast()).isEqualTo("Error: " + file + " has 100000 errors; nothing was run");
    }

    /** Unlike the time on the clock, it does not depend on what else the machine runs. */
    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    @Test
    void refusesMoreLinesThanFitIntoMemory() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("del a\n".repeat(1_000_001));

        shell.run("run " + file, streams);

        assertThat(streams.error())
                .containsExactly(
                        "Error: " + file + " has 1,000,001 lines; the limit is 1,000,000", "Hint: split the script");
    }

    @Test
    void refusesAScriptThatRunsItself() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path inner = Files.writeString(home.resolve("inner.q"), "put b 1\nrun " + home.resolve("./deploy.q"));
        Path itself = Files.writeString(home.resolve("itself.q"), "put a 1\nrun " + home.resolve("link.q"));
        Files.createSymbolicLink(home.resolve("link.q"), itself);
        Path outer = script("put a 1\nrun " + inner);

        Outcome direct = shell.run("run " + itself, streams);
        Outcome through = shell.run("run " + outer, streams);
        shell.run(
                "run "
                        + Files.writeString(
                                home.resolve("twice.q"),
                                "run x.q\nrun x.q"
                                        .replace(
                                                "x.q",
                                                Files.writeString(home.resolve("x.q"), "put c 1")
                                                        .toString())),
                streams);

        assertThat(direct.status()).isEqualTo(128);
        assertThat(through.status()).isEqualTo(128);
        assertThat(streams.error().getFirst())
                .isEqualTo(itself + ":2:1: script " + home.resolve("link.q")
                        + " would run itself in an endless loop (remove this command, or run another script)");
        assertThat(streams.error()).contains("Error: " + outer + ":2: " + inner + " has an error; nothing was run");
        assertThat(shell.commands.ran).containsExactly("put", "put", "put");
    }

    @Test
    void refusesWhatIsNoFileToReadWhole() throws IOException, InterruptedException {
        ShellFixture shell = new ShellFixture(home);
        Path pipe = home.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Path huge = home.resolve("huge");
        try (var file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(1L << 33);
        }
        Path binary = Files.writeString(home.resolve("binary.q"), "get a\0b");

        for (Path each : List.of(home, Path.of("/dev/zero"), pipe, huge, binary)) {
            assertThat(shell.run("run " + each, streams).succeeded()).isFalse();
        }

        assertThat(streams.error())
                .containsExactly(
                        "Error: " + home + " is a directory, not a script",
                        "Error: /dev/zero is not a regular file",
                        "Error: " + pipe + " is a pipe, not a script",
                        "Hint: to run the commands from the pipe, use: quorate < " + pipe,
                        "Error: script " + huge + " is larger than the limit of 32 MiB",
                        "Hint: split the script",
                        "Error: script " + binary + " contains NUL bytes, so it is not UTF-8 text",
                        "Hint: save the script as UTF-8; write a NUL byte as $'\\x00'");
    }

    @Test
    void readsUtf16() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = Files.writeString(home.resolve("a.q"), "# first\r\nput a 1\r\nget a\r\n", StandardCharsets.UTF_16);

        shell.run("run " + file, streams);

        assertThat(shell.commands.ran).containsExactly("put", "get");
    }

    @Test
    void namesThatNoFileCanHaveAreAFault() {
        ShellFixture shell = new ShellFixture(home);

        shell.run("run $'a\\x00'", streams);
        shell.run("run $'\\xfd'", streams);

        assertThat(streams.error()).hasSize(2).allMatch(line -> line.startsWith("Error: invalid value "));
        assertThat(streams.error().get(0)).endsWith(" for <file>: it contains a NUL byte");
        assertThat(streams.error().get(1)).endsWith(" for <file>: it is not valid UTF-8");
    }

    @Test
    void refusesATextForACommandThatReadsNone() throws IOException {
        ShellFixture shell = new ShellFixture(home);
        Path file = script("get a <<END\nx\nEND\n");

        shell.run("run " + file, streams);

        assertThat(streams.error().getFirst())
                .isEqualTo(file + ":1:1: get does not read input from << (to use it as data, quote it: '<<')");
    }

    @Test
    void takesBytesThatAreNotUtf8AsTheyAre() {
        ShellFixture shell = new ShellFixture(home);
        byte[] latin = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf, 'g', 'e', 't', ' ', (byte) 0xe4};

        Script script = shell.reader.read(
                "stdin",
                latin,
                new ScriptVariables(Map.of(), Map.of()),
                streams.streams().error());

        Word key = script.statements().getFirst().source().words().getLast();
        assertThat(Bytes.of(key.text()).toArray()).containsExactly(0xe4);
    }
}
