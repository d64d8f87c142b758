package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SourceText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every line that {@code help tasks} tells people to type is a valid one. */
class TasksTest {

    @TempDir
    private Path home;

    @Test
    void everyLineToTypeIsValid() throws Exception {
        Binder binder = new Binder(Catalogs.real(home));

        for (String line : linesToType()) {
            Lexed lexed = Lexer.lex(line);
            assertThat(lexed.faults()).as(line).isEmpty();
            for (SourceText typed : lexed.lines()) {
                assertThat(binder.bind(typed).command().words()).as(line).isNotEqualTo("help");
            }
        }
    }

    private static List<String> linesToType() throws IOException {
        try (InputStream tasks = TasksTest.class.getResourceAsStream("tasks.txt")) {
            return new String(tasks.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("  "))
                    .toList();
        }
    }
}
