package dev.quorate.kernel.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FindingsAtTerminalTest {
    @ParameterizedTest
    @ValueSource(ints = {80, 100})
    void beginsWithTheVerdictAndShowsAFindingOfSeveralMembersOnce(int width) {
        String path = "/var/lib/" + "long-directory/".repeat(6) + "server.crt";
        List<Finding> findings = Stream.of("etcd1", "etcd2", "etcd3")
                .map(member -> new Finding(Severity.WARNING, new Location.Named(member), "it is slow", "renew " + path))
                .toList();
        FindingsView view = new FindingsView(findings, "fine").withIds(List.of("slow", "slow", "slow"));

        assertThat(written(view, Surface.terminal(width)).lines())
                .startsWith("Found 3 warnings.")
                .anyMatch(line -> line.contains(path))
                .filteredOn(line -> line.contains("it is slow"))
                .singleElement()
                .asString()
                .contains("etcd1, etcd2, etcd3: it is slow [slow]");
        assertThat(written(view, Surface.PIPE).lines()).hasSize(3);
    }

    private static String written(View view, Surface surface) {
        var screen = new ByteArrayOutputStream();
        new ViewWriter(screen, surface).write(view, OutputFormat.AUTO);
        return screen.toString(StandardCharsets.UTF_8);
    }
}
