package dev.quorate.session.audit;

import dev.quorate.base.files.AtomicFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The last failed commands with their whole errors and hints, in a private file next to the audit log. The diagnosis repeats such a hint
 * as advice, so it must be complete, whereas the log has only its harmless words.
 */
record RecentFailures(Path log) {

    private static final int MAX_ENTRIES = 20;

    Path file() {
        return log.resolveSibling("recent-failures.jsonl");
    }

    /** If two consoles do this at once, one entry is lost, and the diagnosis uses that of the log. */
    void add(AuditEntry entry) throws IOException {
        List<String> lines = new ArrayList<>(
                Files.exists(file()) ? Files.readAllLines(file(), StandardCharsets.ISO_8859_1) : List.of());
        var content = new ByteArrayOutputStream();
        lines.subList(Math.max(0, lines.size() + 1 - MAX_ENTRIES), lines.size())
                .forEach(line -> content.writeBytes((line + "\n").getBytes(StandardCharsets.ISO_8859_1)));
        content.writeBytes(ChainedLine.after("", entry).bytes());
        AtomicFile.write(file(), content.toByteArray(), _ -> {});
    }
}
