package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.Streams;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole program in this process, without a cluster. */
class QuorateApplicationTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("version\nversion # twice\n");

    private int quorate(String... arguments) {
        Map<String, String> environment = Map.of("QUORATE_HOME", home.toString());
        return QuorateApplication.run(new ProgramStart(List.of(arguments), environment, streams.streams(), false));
    }

    @Test
    void printsTheVersionAsEtcdctlDoes() {
        int status = quorate("version");

        assertThat(status).isZero();
        assertThat(streams.out()).isEqualTo("etcdctl version: 3.5.30\nAPI version: 3.5\n");
        assertThat(streams.error()).isEmpty();
    }

    @Test
    void keepsTheFaultOfAThreadInTheBackgroundOffTheScreen() throws IOException {
        Streams standard = streams.streams();
        OutputStream failing = new FilterOutputStream(standard.out()) {
            @Override
            public void flush() throws IOException {
                failInTheBackground();
                super.flush();
            }
        };
        Streams spoilt =
                new Streams(standard.in(), failing, standard.error(), standard.surface(), standard.questions());
        Map<String, String> environment = Map.of("QUORATE_HOME", home.toString());

        int status = QuorateApplication.run(new ProgramStart(List.of("version"), environment, spoilt, false));

        assertThat(status).isZero();
        assertThat(streams.error()).isEmpty();
        assertThat(home.resolve("debug.log")).content().contains("IllegalStateException");
    }

    private static void failInTheBackground() {
        Thread background = Thread.ofPlatform().start(() -> {
            throw new IllegalStateException("a bug");
        });
        try {
            background.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void printsItsOwnVersionOnRequest() {
        assertThat(quorate("--version")).isZero();
        assertThat(streams.out()).startsWith("quorate ");
    }

    @Test
    void tellsWhereTheLibrariesLogOnlyWhereTheyDo() {
        Path log = home.resolve("libraries.log");

        quorate("version");
        quorate("__complete", "version", "--debug");

        assertThat(streams.error()).isEmpty();
        assertThat(log).doesNotExist();

        quorate("version", "--debug");

        assertThat(streams.error()).containsExactly("library debug messages are written to " + log);
        assertThat(log).exists();
    }

    @Test
    void runsStandardInputAsAScript() {
        assertThat(quorate()).isZero();
        assertThat(streams.out()).isEqualTo("etcdctl version: 3.5.30\nAPI version: 3.5\n".repeat(2));
    }

    @Test
    void runsTheLinesOfAnArgument() {
        assertThat(quorate("-c", "version; version")).isZero();
        assertThat(streams.out()).isEqualTo("etcdctl version: 3.5.30\nAPI version: 3.5\n".repeat(2));
    }

    @Test
    void runsAFile() throws IOException {
        Path script = Files.writeString(home.resolve("two.q"), "version\nexit 9\nversion");

        assertThat(quorate("run", script.toString())).isEqualTo(9);
        assertThat(streams.out()).isEqualTo("etcdctl version: 3.5.30\nAPI version: 3.5\n");
    }

    @Test
    void endsWithTheStatusThatLinesExitWith() {
        assertThat(quorate("-c", "exit 9; version")).isEqualTo(9);
        assertThat(streams.out()).isEmpty();
    }

    @Test
    void keepsTheArgumentsOfOneLineApart() {
        int status = quorate("member", "list; version");

        assertThat(status).isEqualTo(128);
        assertThat(streams.error().getFirst()).isEqualTo("Error: unknown command \"member list; version\"");
        assertThat(streams.out()).isEmpty();
    }

    @Test
    void refusesAWrongLineBeforeAnyEffectWithoutAWordOnStandardOutput() {
        assertThat(quorate("del", "--prefix")).isEqualTo(128);
        assertThat(quorate("member", "lsit")).isEqualTo(128);
        assertThat(quorate("-c", "version; del --prefix")).isEqualTo(128);
        assertThat(streams.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "del a b",
                "version; del a b # and more",
                "del 'a b' c --prev-kv",
                "txn --then 'del a b'",
                "txn <<E\n\ndel a b\n\n\nE",
                "del a 2>/dev/null",
                "txn --compare 'val(a) = 1'",
                "txn --then 'watch a'",
                "txn --then 'get a --fail-missing'",
                "txn --then 'get a' <<E\n\n\n\nE",
                "txn <<E\nversion(\"a\") = \"x\"\n\n\n\nE",
            })
    void refusesALineOfAScriptThatMayBeASlipBeforeAnythingRuns(String line) {
        assertThat(quorate("-c", "version; " + line)).isEqualTo(128);
        assertThat(streams.out()).isEmpty();
        assertThat(streams.error()).hasSize(2);
        assertThat(streams.error().getFirst()).matches("-c:1:\\d+: .+");
        assertThat(streams.error().getLast()).isEqualTo("Error: -c has an error; nothing was run");
    }

    @Test
    void saysHowTwoKeysAreMeant() {
        quorate("-c", "del 'a b' c");

        assertThat(streams.error().getFirst())
                .isEqualTo("-c:1:1: del with two keys deletes the whole range from the first key up to the second (to"
                        + " delete the range, run del 'a b' c --range; to delete two keys, run del once for each key)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"del a b --range", "del a b --yes", "del a b -y", "del a --prefix", "del a"})
    void takesARangeThatIsSaidToBeOne(String line) {
        quorate("-c", line + " --endpoints 127.0.0.1:1 --command-timeout 100ms --dial-timeout 100ms");

        assertThat(streams.error()).anyMatch(error -> error.startsWith("Error: -c:1: "));
        assertThat(streams.error()).noneMatch(error -> error.contains("whole range"));
    }

    @Test
    void yesToAWholeScriptIsEnoughForItsRanges() {
        quorate("--yes", "--endpoints", "127.0.0.1:1", "--command-timeout", "100ms", "-c", "del a b");

        assertThat(streams.error()).noneMatch(line -> line.contains("has a fault"));
    }

    @Test
    void takesOperatorsForDataWhereTheShellPassedThem() {
        assertThat(quorate("help", ">")).isEqualTo(128);
        assertThat(streams.error().getFirst()).isEqualTo("Error: no help was found for \">\"");
    }

    @Test
    void swallowsNoOptionOfAFramework() {
        assertThat(quorate("version", "--spring.main.banner-mode=off")).isEqualTo(128);
        assertThat(streams.error().getFirst()).isEqualTo("Error: unknown flag --spring.main.banner-mode for version");
    }

    @Test
    void refusesOptionsOfScriptsWithoutAScript() {
        Map<String, String> environment = Map.of("QUORATE_HOME", home.toString());

        int status = QuorateApplication.run(new ProgramStart(List.of("--echo"), environment, streams.streams(), true));

        assertThat(status).isEqualTo(128);
        assertThat(streams.error().getFirst()).isEqualTo("Error: --echo can be used only with a script");
    }

    @Test
    void helpsOnStandardOutput() {
        assertThat(quorate("member")).isZero();
        assertThat(quorate("get", "--help")).isZero();
        assertThat(quorate("--help")).isZero();
        assertThat(streams.out()).contains("member list", "Usage: get <key> [range_end] [flags]", "Console:");
        assertThat(streams.error()).isEmpty();
    }

    @Test
    void tellsAWrongEnvironmentInsteadOfAStackTrace() {
        Map<String, String> environment = Map.of("QUORATE_HOME", home.toString(), "QUORATE_CLUSTER", "nowhere");

        int status =
                QuorateApplication.run(new ProgramStart(List.of("get", "k"), environment, streams.streams(), false));

        assertThat(status).isEqualTo(3);
        assertThat(streams.error().getFirst()).isEqualTo("Error: there is no context named \"nowhere\"");
    }

    @Test
    void helpsOnEveryCommand() {
        quorate("help");

        streams.out()
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.strip().split(" {2,}")[0])
                .filter(words -> !words.startsWith("quorate") && !words.startsWith("help"))
                .forEach(words -> assertThat(quorate((words + " --help").split(" ")))
                        .as(words)
                        .isZero());
    }

    @Test
    void neitherACommandNorAScriptRunsTheStartUpFile() throws IOException {
        Files.writeString(home.resolve("startup.quorate"), "nonsense\n");

        assertThat(List.of(quorate("version"), quorate("-c", "version"), quorate()))
                .containsOnly(0);
        assertThat(streams.error()).isEmpty();
    }
}
