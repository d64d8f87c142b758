package dev.quorate.console.terminal;

import dev.quorate.base.environment.UserHome;
import dev.quorate.base.files.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jline.reader.LineReader;
import org.jline.reader.impl.InputRC;

/**
 * Takes the choice between vi and emacs keys from readline's {@code inputrc}. Key bindings are ignored: JLine has other names for
 * many functions and keymaps, and would bind a letter that is meant for vi's command mode while text is typed.
 */
final class EditingMode {

    private EditingMode() {}

    static void configure(LineReader reader, Map<String, String> environment) {
        Optional<Path> file = file(environment);
        if (file.isEmpty()) {
            return;
        }
        try {
            String modes = TextFile.decode(Files.readAllBytes(file.get()))
                    .lines()
                    .filter(line -> line.strip().matches("\\$.*|set\\s+editing-mode\\s.*"))
                    .collect(Collectors.joining("\n"));
            InputRC.configure(reader, new StringReader(modes));
        } catch (IOException _) {
            // Readline also keeps its defaults if it cannot read the file.
            return;
        }
    }

    private static Optional<Path> file(Map<String, String> environment) {
        String chosen = environment.getOrDefault("INPUTRC", "");
        Stream<Path> places = chosen.isEmpty()
                ? Stream.of(UserHome.of(environment).resolve(".inputrc"), Path.of("/etc/inputrc"))
                : Stream.of(Path.of(chosen));
        return places.filter(Files::isRegularFile).findFirst();
    }
}
