package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import dev.quorate.session.audit.SecretRule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputTargetTest {

    private static final int MANY = 100_000;

    @TempDir
    Path directory;

    private final AtomicInteger written = new AtomicInteger();
    private final FakeStreams streams = new FakeStreams("");
    private ShellFixture shell;

    @BeforeEach
    void start() {
        shell = new ShellFixture(
                directory,
                CommandSpec.named("print", "Prints")
                        .runs(invocation -> invocation.output().write(bytes("b\u001b[31m\na\n"))),
                CommandSpec.named("many", "Prints many lines").runs(this::many),
                CommandSpec.named("change", "Changes and prints many lines")
                        .effect(Effect.WRITES)
                        .runs(this::many),
                CommandSpec.named("await", "Prints and waits").runs(invocation -> {
                    invocation.output().write(bytes("one\n"));
                    new CountDownLatch(1).await();
                }),
                CommandSpec.named("half", "Prints and fails").runs(invocation -> {
                    invocation.output().write('x');
                    throw OperatorException.of(ExitCode.BAD_CONNECTION, "gone");
                }),
                new ShellEscape().commands().getFirst());
    }

    private void many(Invocation invocation) throws IOException {
        for (int i = 0; i < MANY; i++) {
            invocation.output().write(bytes("0123456789012345678901234567890123456789\n"));
            written.incrementAndGet();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private int run(String line) {
        return shell.run(line, streams).status();
    }

    private Path file(String content) throws IOException {
        return Files.writeString(directory.resolve("out"), content);
    }

    @Test
    void passesTheBytesToTheShellAndItsOutputOn() {
        assertThat(run("print | tr ab cd | cat -v")).isZero();

        assertThat(streams.out()).isEqualTo("d^[[31m\nc\n");
    }

    @ParameterizedTest
    @CsvSource({
        "print | exit 7, 7",
        "half | (cat; exit 7), 2",
        "half | cat, 2",
        "print | false | cat, 0",
        "!exit 3, 3",
        "!true, 0",
    })
    void endsWithTheStatusOfTheFirstPartThatFailed(String line, int status) {
        assertThat(run(line)).isEqualTo(status);
    }

    @Test
    void endsALineThatReadsWithItsReader() {
        assertThat(run("many | head -2 | wc -l")).isZero();

        assertThat(streams.out().strip()).isEqualTo("2");
        assertThat(written.get()).isLessThan(MANY);
    }

    @Test
    void endsALineThatWaitsWithItsReader() {
        assertThat(run("await | head -1")).isZero();

        assertThat(streams.out()).isEqualTo("one\n");
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void completesAScriptWhoseReaderHasEnded() throws IOException {
        Path script = Files.writeString(directory.resolve("x.q"), "change\nchange\n");

        assertThat(run("run " + script + " | true")).isZero();

        assertThat(written.get()).isEqualTo(2 * MANY);
    }

    @Test
    void completesAChangeWhoseReaderHasEnded() {
        assertThat(run("change | true")).isZero();

        assertThat(written.get()).isEqualTo(MANY);
    }

    @Test
    void writesAndAppendsToAFile() throws IOException {
        Path file = file("old");

        assertThat(run("print > " + file)).isZero();
        assertThat(run("print >> " + file)).isZero();

        assertThat(file).hasContent("b\u001b[31m\na\nb\u001b[31m\na\n");
        assertThat(streams.out()).isEmpty();
        assertThat(run("get a > " + file)).isZero();
        assertThat(file).isEmptyFile();
    }

    @Test
    void writesToANamedPipe() throws IOException {
        Path pipe = directory.resolve("pipe");
        assertThat(run("!mkfifo " + pipe)).isZero();
        Process reader = new ProcessBuilder("cat", pipe.toString()).start();

        assertThat(run("print > " + pipe)).isZero();

        assertThat(reader.getInputStream().readAllBytes()).isEqualTo(bytes("b\u001b[31m\na\n"));
    }

    @Test
    void leavesAFileAsItWasIfTheLineFailsWithoutOutput() throws IOException {
        Path file = file("old");

        assertThat(run("fail x > " + file)).isEqualTo(ExitCode.BAD_CONNECTION.status());
        assertThat(run("fail x > " + directory.resolve("new"))).isEqualTo(ExitCode.BAD_CONNECTION.status());

        assertThat(file).hasContent("old");
        assertThat(directory.resolve("new")).doesNotExist();
        assertThat(run("half > " + file)).isEqualTo(ExitCode.BAD_CONNECTION.status());
        assertThat(file).hasContent("x");
    }

    @Test
    void refusesAFileThatCannotBeWrittenBeforeTheLineRuns() {
        assertThat(run("change > " + directory)).isEqualTo(ExitCode.IO.status());
        assertThat(run("change > " + directory.resolve("no/such"))).isEqualTo(ExitCode.IO.status());

        assertThat(written.get()).isZero();
        assertThat(streams.error())
                .containsExactly(
                        "Error: cannot write to " + directory + " (Is a directory); the command was not run",
                        "Error: cannot write to " + directory
                                + "/no/such (No such file or directory); the command was not run");
    }

    @Test
    void changesNothingIfTheShellCannotReadItsPart() throws IOException {
        Path script = Files.writeString(directory.resolve("x.q"), "change\nprint | cat\nprint | cat | | cat\n");

        assertThat(run("change | cat | | cat")).isEqualTo(ExitCode.BAD_ARGUMENTS.status());
        assertThat(run("run " + script)).isEqualTo(ExitCode.BAD_ARGUMENTS.status());

        assertThat(written.get()).isZero();
        assertThat(streams.error())
                .anyMatch(line -> line.startsWith(script + ":3:9: syntax error in the shell command: "));
    }

    @Test
    void endsEverythingWhenInterruptedWithAFullPipe() throws InterruptedException {
        Thread line = Thread.ofPlatform().start(() -> run("many | (sleep 1000; true)"));
        for (long before = -1; written.get() == 0 || written.get() != before || !sleeps(); line.join(100)) {
            before = written.get();
        }

        line.interrupt();

        assertThat(line.join(Duration.ofSeconds(10))).isTrue();
        assertThat(ProcessHandle.current().children()).noneMatch(ProcessHandle::isAlive);
    }

    @Test
    void runsNothingOfTheShellInADryRun() throws IOException {
        Path file = file("old");

        assertThat(run("--dry-run !rm " + file)).isNotZero();
        shell.sessions.change(
                shell.resolver.overlay(shell.sessions.current(), SettingValues.NONE.with(SettingName.DRY_RUN, "true")));
        assertThat(run("!rm " + file)).isZero();

        assertThat(file).exists();
        assertThat(streams.error()).last().isEqualTo("dry run: not run: rm " + file);
    }

    @Test
    void recordsTheWholeLineWithoutItsSecrets() throws IOException {
        run("change | curl -u ann:pw1 --token=pw2 http://x 2>&1 | cat >/dev/null");
        run("!PASSWORD=pw3 true");
        run("change > " + directory.resolve("out"));

        assertThat(shell.auditLines())
                .hasSize(3)
                .noneMatch(line -> line.contains("pw"))
                .anyMatch(line -> line.contains("change | ***") && !line.contains("curl"))
                .anyMatch(line -> line.contains("change \\u003e " + directory.resolve("out")));
        assertThat(shell.text.of("get a | curl -u ann:pw1 x; !b --password 'p w' -u 'ann:pw'", SecretRule.DEFAULT))
                .isEqualTo("get a | curl -u ann:*** x; !b --password *** -u 'ann:***'");
    }

    @Test
    void refusesToFilterWhatIsNotATable() throws IOException {
        Path script = Files.writeString(directory.resolve("x.q"), "print\n");

        assertThat(run("print | count")).isEqualTo(ExitCode.BAD_ARGUMENTS.status());
        assertThat(run("run " + script + " | count")).isEqualTo(ExitCode.BAD_ARGUMENTS.status());
        assertThat(run("run " + script + " | wc -l")).isZero();
        assertThat(streams.out().strip()).isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource({"print >", "print >>", "print | cat >", "await | head -1 >", "change | cat >"})
    void leavesFilesAloneInTheDryRunOfAScript(String line) throws IOException {
        Path kept = file("kept");
        Path script = Files.writeString(directory.resolve("a.q"), line + " " + kept);

        assertThat(run("run " + script + " --dry-run")).isZero();

        assertThat(kept).hasContent("kept");
        assertThat(streams.error()).anyMatch(note -> note.startsWith("dry run: not "));
    }

    @Test
    void savesTheOutputOfASingleLinesDryRun() throws IOException {
        Path plan = file("");
        String line = "print --dry-run >> " + plan;

        run(line);
        run("run " + Files.writeString(directory.resolve("a.q"), line));

        assertThat(Files.readAllLines(plan)).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"print | grep a; echo hi, true", "!ls; cat f, true", "!ls; rm f, true", "print; cat f, false"})
    void explainsThatASemicolonEndsTheShellCommand(String line, boolean explained) throws IOException {
        assertThat(run("run " + file(line))).isNotZero();

        assertThat(streams.error().getFirst().contains("; ends the shell command"))
                .isEqualTo(explained);
    }

    @Test
    void tellsACommandOfARedirectionAtThePromptOnly() throws IOException {
        shell = new ShellFixture(
                directory,
                CommandSpec.named("ask", "Asks")
                        .runs(invocation -> invocation.note(String.valueOf(invocation.redirectedAtPrompt()))));

        run("ask > /dev/null");
        run("ask");
        run("run " + file("ask > /dev/null"));

        assertThat(streams.error()).containsExactly("true", "false", "false");
    }

    private static boolean sleeps() {
        return ProcessHandle.current()
                .descendants()
                .anyMatch(process -> process.info().command().orElse("").endsWith("sleep"));
    }
}
