package dev.quorate.kernel.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.Program;
import dev.quorate.QuorateApplication;
import dev.quorate.base.files.BundledFile;
import dev.quorate.testing.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program with a {@link StepLabel} that turns every title into nonsense. Its plans must stay the same. */
class NonsenseTitlesIT {

    /** Capital letters stay, because a step may pass on the title of another. */
    private static final String LABEL = """
            package dev.quorate.kernel.plan;

            public record StepLabel(String title, String target, String shownTarget) {
                public StepLabel(String title, String target) {
                    this(title, target, target);
                }

                public StepLabel {
                    char[] letters = title.toCharArray();
                    for (int index = 0; index < letters.length; index++) {
                        if (letters[index] >= 'a' && letters[index] <= 'z') {
                            letters[index] = (char) ('A' + (letters[index] - 'a' + 13) % 26);
                        }
                    }
                    title = new String(letters);
                }
            }
            """;

    private static final String PLANS = """
            cluster plan new --offline -w json
            cluster drift lab -w json
            cluster up lab --dry-run -w json
            cluster restart lab --dry-run -w json
            member replace etcd2 lab --dry-run -w json
            cluster shrink etcd3 lab --dry-run -w json
            recover certificates lab --dry-run -w json
            recover force-new-cluster lab --from etcd1 --dry-run -w json
            """;

    @TempDir
    Path home;

    @Test
    void plansHaveTheSameStepsInTheSameStates() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            cluster.up();
            var quorate = new Program(home).findingEtcd();
            quorate.commandSucceeds("cluster init new --member etcd1=127.0.9.1");
            Path file = cluster.known().clusterDirectory().file();
            Files.writeString(file, Files.readString(file).replaceFirst("(election-timeout: \\W?)500", "$1600"));
            Path script = Files.writeString(home.resolve("plans.quorate"), "on-error continue\n" + PLANS);

            List<List<String>> usual =
                    steps(quorate.run("run", script.toString()).output());
            String nonsense = withNonsenseTitles("run", script.toString());

            assertThat(usual)
                    .hasSize((int) PLANS.lines().count())
                    .allSatisfy(plan -> assertThat(plan).isNotEmpty());
            assertThat(nonsense).contains(scrambled("restart member")).doesNotContain("\"restart member\"");
            assertThat(steps(nonsense)).isEqualTo(usual);
        }
    }

    private String withNonsenseTitles(String... words) throws IOException, InterruptedException {
        Path classes = Files.createDirectories(home.resolve("classes"));
        Path source = Files.writeString(classes.resolve("StepLabel.java"), LABEL);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        Files.write(
                classes.resolve("dev/quorate/kernel/plan/steps.txt"),
                BundledFile.rows(StepDescription.class, "steps.txt")
                        .map(row -> scrambled(row.substring(0, row.indexOf('|'))) + row.substring(row.indexOf('|')))
                        .toList());
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classes + ":" + System.getProperty("java.class.path"),
                QuorateApplication.class.getName()));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("QUORATE_HOME", home.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }

    /** Each plan as a list of its steps, with their targets and states. */
    private static List<List<String>> steps(String output) throws IOException {
        var json = new ObjectMapper();
        List<JsonNode> plans =
                json.readValues(json.createParser(output), JsonNode.class).readAll();
        return plans.stream()
                .map(plan -> plan.findParents("step").stream()
                        .map(step -> scrambled(step.path("step").asText()) + " " + step.path("target") + " "
                                + step.path("state"))
                        .toList())
                .toList();
    }

    private static String scrambled(String title) {
        return Pattern.compile("[a-z]")
                .matcher(title)
                .replaceAll(letter -> Character.toString('A' + (letter.group().charAt(0) - 'a' + 13) % 26));
    }
}
