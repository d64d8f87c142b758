package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.ViewWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** At a terminal of 80 by 24, a report fits the screen. {@code --full}, filters and pipes get all of it. */
class SmallScreenTest {

    @TempDir
    private Path home;

    private String onScreen(String command) {
        return new Program(home).atSmallTerminal().runScript(command).output();
    }

    @Test
    void contextExplainShowsWhatWasSet() {
        String command = "context explain --dial-timeout 9s";

        assertThat(onScreen(command))
                .contains("dial-timeout: 9s", "endpoints: ", "--full")
                .doesNotContain("keepalive");
        assertThat(List.of(
                        onScreen(command + " --full"),
                        onScreen("set full true; " + command),
                        onScreen(command + " | sort setting"),
                        onScreen(command + " -w table"),
                        new Program(home).runScript(command).output()))
                .allMatch(text -> text.contains("keepalive-timeout"));
    }

    @Test
    void lintMergesTheKnownIssuesOfEtcd() {
        new Program(home)
                .commandSucceeds("cluster init old --etcd-version 3.5.16 --member a=10.0.0.1 --member b=10.0.0.2");
        String command = "cluster lint old --no-resolve";

        assertThat(onScreen(command)).contains("known issues", "two members").doesNotContain("known issue in");
        assertThat(onScreen(command).lines()).hasSizeLessThan(22);
        assertThat(List.of(
                        onScreen(command + " --full"),
                        new Program(home).runScript(command).output()))
                .allMatch(text -> text.contains("known issue in") && !text.contains("known issues"));
        assertThat(onScreen(command + " | count")).containsPattern("\\d\\d");
    }

    @Test
    void omitsTheLeastSeriousFindingsButNoBlocker() {
        assertThat(findings(2).lines())
                .hasSizeLessThan(22)
                .startsWith("Found 2 blockers, 30 warnings.", "blocker: fault 0")
                .endsWith("Next: check it", "Add --full to see 15 more findings.");
        assertThat(findings(30).lines().filter(line -> line.startsWith("blocker: ")))
                .hasSize(30);
        assertThat(findings(30).lines().toList().reversed().subList(0, 4)).contains("blocker: fault 0");
    }

    private static String findings(int blockers) {
        List<Finding> all = Stream.concat(
                        IntStream.range(0, 30).mapToObj(number -> Finding.warning("risk " + number, "check it")),
                        IntStream.range(0, blockers).mapToObj(number -> Finding.blocker("fault " + number, "fix it")))
                .toList();
        var screen = new ByteArrayOutputStream();
        new ViewWriter(screen, Surface.terminal(() -> 80, () -> 24))
                .write(new FindingsView(all, ""), OutputFormat.AUTO);
        return screen.toString(StandardCharsets.UTF_8);
    }
}
