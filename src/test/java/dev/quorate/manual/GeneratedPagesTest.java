package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.console.line.Usage;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.SettingsTables;
import dev.quorate.model.spec.file.SpecWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated parts of the manual match the program. {@code -Dgolden.update} rewrites them. */
class GeneratedPagesTest {

    private static final Path COMMANDS = Path.of("docs/commands.md");
    private static final Path CLUSTER_FILE = Path.of("docs/reference/cluster-file.md");
    private static final Path RUNBOOKS = Path.of("src/main/resources/dev/quorate/feature/rescue/recover/runbooks.txt");
    private static final String RUNBOOK_HEADING = "(?m)^# ([a-z-]+): (.*)$";

    @TempDir
    private Path home;

    @Test
    void listsExactlyTheCommandsThereAre() throws IOException {
        String reference = new Program(home).run("help", "--markdown").output();
        String options = reference.substring(reference.indexOf("## Global options"));

        requireShown(COMMANDS, "commands", tables() + "\n" + options);
    }

    @Test
    void publishesTheRunbooksOfTheProgram() throws IOException {
        String runbooks = Files.readString(RUNBOOKS);
        String contents = Pattern.compile(RUNBOOK_HEADING)
                .matcher(runbooks)
                .results()
                .map(heading -> "[%1$s](#%1$s)".formatted(heading.group(1)))
                .collect(Collectors.joining(",\n", "", "\n\n"));
        String sections = runbooks.replaceAll(RUNBOOK_HEADING, "## $1\n**Situation:** $2")
                .replaceAll("(?m)^(\\S.*\\n)(?=.)|^( .*\\n)(?=\\S)", "$0\n");

        requireShown(Path.of("docs/runbooks.md"), "runbooks", contents + sections);
    }

    @Test
    void showsTheFileThatClusterInitWrites() throws IOException {
        String withoutComments = clusterFile().replaceAll("(?m) *#.*", "").replaceAll("\n+", "\n");
        String withoutEmptySections = withoutComments.replaceAll("(?m)^\\w+:\n(  \\w+:\n)?(?! )", "");

        requireShown(CLUSTER_FILE, "example", "```yaml" + withoutEmptySections + "```\n");
    }

    @Test
    void explainsEverySettingTheReaderKnows() throws IOException {
        requireShown(CLUSTER_FILE, "settings", new SettingsTables().render(settings()));

        assertThat(settings())
                .isNotEmpty()
                .filteredOn(row -> row.meaning().isBlank())
                .as("settings without a meaning in " + CLUSTER_FILE)
                .isEmpty();
    }

    private static List<SettingsTables.Row> settings() throws IOException {
        return SettingsTables.rows(shown(CLUSTER_FILE, "settings"));
    }

    private static void requireShown(Path file, String part, String expected) throws IOException {
        if (System.getProperty("golden.update") != null) {
            Files.writeString(
                    file, Files.readString(file).replace(start(part) + shown(file, part), start(part) + expected));
        }

        assertThat(shown(file, part))
                .as("the %s in %s (rewrite with -Dgolden.update)", part, file)
                .isEqualTo(expected);
    }

    private static String shown(Path file, String part) throws IOException {
        return ManualPage.found("(?s)" + start(part) + "(.*?)<!-- end: " + part + " -->", Files.readString(file))
                .findFirst()
                .orElseThrow();
    }

    private static String start(String part) {
        return "<!-- generated: " + part + " -->\n";
    }

    /** As {@code cluster init} writes it, which reads as what it was written from. */
    private static String clusterFile() {
        List<NodeSpec> members = List.of(
                NodeSpec.of("etcd1", "10.0.0.1"), NodeSpec.of("etcd2", "10.0.0.2"), NodeSpec.of("etcd3", "10.0.0.3"));
        ClusterSpec spec = ClusterSpec.of("prod", members)
                .withToken("kX2vTq8LmZ4wRb7NcY1s")
                .withEtcd(EtcdSpec.DEFAULT.withVersion(Advisories.known().recommended()));
        return SpecWriter.write(spec, "The cluster prod.");
    }

    private String tables() {
        Map<String, List<CommandSpec>> groups = Catalogs.real(home).commands().stream()
                .filter(command -> !command.hidden())
                .collect(Collectors.groupingBy(CommandSpec::group, LinkedHashMap::new, Collectors.toList()));
        return groups.entrySet().stream()
                .map(group -> "## %s\n\n| Command | What it does |\n|---|---|\n%s"
                        .formatted(group.getKey(), rows(group.getValue())))
                .collect(Collectors.joining("\n"));
    }

    private static String rows(List<CommandSpec> commands) {
        return commands.stream()
                .map(command -> "| `%s` | %s |\n"
                        .formatted(Usage.of(command).replace(" [flags]", "").replace("|", "\\|"), command.summary()))
                .collect(Collectors.joining());
    }
}
