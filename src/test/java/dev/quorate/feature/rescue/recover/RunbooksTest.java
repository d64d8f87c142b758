package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunbooksTest {

    private static final Path RUNBOOKS = Path.of("src/main/resources/dev/quorate/feature/rescue/recover/runbooks.txt");

    /** With their arguments and flags: whoever follows a runbook has no time to find out what is meant. */
    @Test
    void nameOnlyCommandsThatExist(@TempDir Path home) throws IOException {
        Binder binder = new Binder(Catalogs.real(home));
        List<String> wrong = new ArrayList<>();
        int commands = 0;
        for (String line : Files.readAllLines(RUNBOOKS)) {
            if (line.startsWith("    ")) {
                commands++;
                try {
                    binder.bind(SourceText.ofArguments(List.of(line.strip().split(" "))));
                } catch (BindException e) {
                    wrong.add(line.strip() + ": " + e.getMessage());
                }
            }
        }

        assertThat(wrong).isEmpty();
        assertThat(commands).isGreaterThan(30);
    }

    @Test
    void useTheNamesOfTheMembers() {
        var runbook = new Runbook("a", "b", List.of("    recover --from etcd1 --without etcd2 --host etcd3=10.0.0.1"));

        assertThat(runbook.withMembers(List.of("etcd2", "b")).commands())
                .containsExactly("recover --from etcd2 --without b --host MEMBER=10.0.0.1");
    }
}
