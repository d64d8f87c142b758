package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.session.StateDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LauncherWordsTest {

    private static final List<CommandSpec> COMMANDS = List.of(
            CommandSpec.named("compaction", "Compacts").alias("compact").runs(invocation -> {}),
            CommandSpec.named("lease grant", "Grants").runs(invocation -> {}),
            CommandSpec.named("make-mirror", "Copies").longRunning().runs(invocation -> {}),
            CommandSpec.named("run", "Runs").longRunning().runs(invocation -> {}),
            CommandSpec.named("pki list", "Lists").runs(invocation -> {}),
            CommandSpec.named("pki init", "Makes").longRunning().runs(invocation -> {}));

    @Test
    void tellsTheLauncherWhichCommandsRunLong() {
        assertThat(LauncherWords.of(COMMANDS)).isEqualTo("""
            compact compaction lease make-mirror pki run
            make-mirror pki/init run
            compact compaction lease/grant
            lease/grant
            """);
    }

    @ParameterizedTest
    @CsvSource({
        "pki list, quick",
        "pki init --days 30, long",
        "pki, quick",
        "-w json pki init, long",
        "--endpoints pki:2379 compact init, quick",
        "compact pki init, quick",
        "make-mirror host, long",
        "--user ann, console",
        "'', console",
    })
    void theLauncherKnowsByTheFirstTwoWordsWhetherALineRunsLong(String line, String expected, @TempDir Path directory)
            throws Exception {
        String options = javaOptions(line, directory);

        assertThat(options.contains("TieredStopAtLevel=1")).as(options).isEqualTo(expected.equals("quick"));
        assertThat(options.contains("ShrinkHeapInSteps")).as(options).isEqualTo(expected.equals("console"));
    }

    @ParameterizedTest
    @CsvSource({
        "lease grant 60, frequent.aot",
        "--endpoints a:1 lease grant 60, frequent.aot",
        "lease grant --help, quorate.aot",
        "lease, quorate.aot",
        "compact lease grant, quorate.aot",
        "'', quorate.aot",
    })
    void frequentCommandsStartFromTheirOwnClassCache(String line, String cache, @TempDir Path directory)
            throws Exception {
        assertThat(javaOptions(line, directory)).containsPattern("-XX:AOTCache=\\S*/" + cache + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "prod, lease grant 60, quorate.aot",
        "other, lease grant 60, frequent.aot",
        "prod, lease grant 60 --endpoints a:1, frequent.aot",
    })
    void onlyAClusterWithTunnelsGetsTheCacheThatHasSsh(
            String current, String line, String cache, @TempDir Path directory) throws Exception {
        var state = new StateDirectory(directory);
        Files.createDirectories(state.tunnels("prod").getParent());
        Files.createFile(state.tunnels("prod"));
        Files.writeString(state.currentContext(), current + "\n");

        assertThat(javaOptions(line, directory)).containsPattern("-XX:AOTCache=\\S*/" + cache + " ");
    }

    @ParameterizedTest
    @CsvSource({"put a 1, true", "pki init, false", "include other, false"})
    void aScriptIsQuickUnlessItNamesALongCommand(String line, boolean quick, @TempDir Path directory) throws Exception {
        Path script = Files.writeString(directory.resolve("script"), "compact 5\n" + line + "\n");

        assertThat(javaOptions("run " + script, directory).contains("TieredStopAtLevel=1"))
                .isEqualTo(quick);
    }

    /** What the launcher gives to the JVM for {@code line}. */
    private static String javaOptions(String line, Path directory) throws Exception {
        Path program = Files.createDirectories(directory.resolve("target/quorate"));
        Path java = Files.createDirectories(directory.resolve("java/bin")).resolve("java");
        Files.writeString(program.resolve("commands"), LauncherWords.of(COMMANDS));
        Files.writeString(program.resolve("java-home"), directory.resolve("java") + "\n");
        Files.writeString(program.resolve("quorate.jar"), "");
        Files.writeString(program.resolve("quorate.aot"), "");
        Files.writeString(program.resolve("frequent.aot"), "");
        Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Path launcher = Files.createDirectories(directory.resolve("scripts")).resolve("quorate");
        Files.copy(Path.of("scripts/quorate"), launcher);

        List<String> words = new ArrayList<>(
                List.of("env", "-uETCDCTL_ENDPOINTS", "QUORATE_HOME=" + directory, "sh", launcher.toString()));
        words.addAll(List.of(line.split(" ")));
        Process started = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        String options = new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(started.waitFor()).as(options).isZero();
        return options;
    }
}
