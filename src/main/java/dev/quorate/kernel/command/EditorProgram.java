package dev.quorate.kernel.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The operator's own editor.
 *
 * @param command for the system's shell, which may contain options: {@code code --wait}
 */
public record EditorProgram(String command) {

    /** Without a terminal, the editor gets no input: the rest of standard input may belong to another program. */
    private static final String INPUT = "[ -t 0 ] || exec < /dev/null; ";

    /** Keeps the shell alive, so that the editor decides what Ctrl-C means. */
    private static final String CTRL_C = "trap : INT; ";

    private static final long GRACE_MILLISECONDS = 300;

    /** {@code $VISUAL}, {@code $EDITOR} or {@code vi}. */
    public static EditorProgram in(Map<String, String> environment) {
        return new EditorProgram(named(environment, "VISUAL")
                .or(() -> named(environment, "EDITOR"))
                .orElse("vi"));
    }

    private static Optional<String> named(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable)).filter(editor -> !editor.isBlank());
    }

    /** Edits {@code file} and waits until the editor ends. Returns whether it succeeded. */
    public boolean edit(Path file) throws IOException, InterruptedException {
        String line = CTRL_C + INPUT + command + " \"$1\"";
        Process editor = new ProcessBuilder("sh", "-c", line, "sh", file.toString())
                .inheritIO()
                .start();
        try {
            return editor.waitFor() == 0;
        } finally {
            end(editor);
        }
    }

    /** Ends the editor if it still runs. It has a moment to leave the terminal as it was. */
    private static void end(Process editor) throws InterruptedException {
        if (!editor.isAlive()) {
            return;
        }
        List<ProcessHandle> programs = editor.descendants().toList();
        programs.forEach(ProcessHandle::destroy);
        if (programs.isEmpty()) {
            editor.destroy();
        }
        editor.waitFor(GRACE_MILLISECONDS, TimeUnit.MILLISECONDS);
        programs.forEach(ProcessHandle::destroyForcibly);
        editor.destroyForcibly();
    }
}
