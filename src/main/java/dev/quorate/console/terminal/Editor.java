package dev.quorate.console.terminal;

import dev.quorate.kernel.command.EditorProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp.Capability;

/** Edits a long line in the operator's own editor: {@code $VISUAL}, {@code $EDITOR} or {@code vi}. */
final class Editor {

    private final Terminal terminal;
    private final Attributes defaults;
    private final EditorProgram program;

    /** Must be created before the terminal is set up for the console, because the editor needs the original attributes. */
    Editor(Terminal terminal, Map<String, String> environment) {
        this.terminal = terminal;
        this.defaults = terminal.getAttributes();
        this.program = EditorProgram.in(environment);
    }

    /** Returns the edited {@code text}, or empty if the editor failed. Only the operator can read the temporary file. */
    Optional<String> edit(String text) throws IOException {
        Path file = Files.createTempFile("quorate-", ".line");
        try {
            Files.writeString(file, text + "\n");
            return run(file)
                    ? Optional.of(Files.readString(file, StandardCharsets.UTF_8).stripTrailing())
                    : Optional.empty();
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private boolean run(Path file) throws IOException {
        Attributes editing = terminal.getAttributes();
        terminal.puts(Capability.keypad_local);
        terminal.flush();
        terminal.setAttributes(defaults);
        try (var _ = Terminals.ignoringCtrlC()) {
            return program.edit(file);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            terminal.setAttributes(editing);
            terminal.puts(Capability.keypad_xmit);
            terminal.flush();
        }
    }
}
