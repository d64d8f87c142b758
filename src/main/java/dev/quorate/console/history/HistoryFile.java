package dev.quorate.console.history;

import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The history of one cluster, oldest line first. Each line is appended in one write, so several consoles can share the file.
 * Only its owner can read it.
 */
public final class HistoryFile {

    private static final int KEPT = 5000;

    /**
     * How many lines the file may have beyond {@link #KEPT} before it is shortened, so that it is not rewritten at every
     * start.
     */
    private static final int SLACK = 1000;

    private final Path path;

    public HistoryFile(Path path) {
        this.path = path;
    }

    /** The stored lines; none if there is no file yet. */
    public List<HistoryEntry> read() {
        if (!Files.isRegularFile(path)) {
            return List.of();
        }
        List<HistoryEntry> entries = readAll();
        if (entries.size() <= KEPT + SLACK) {
            return entries;
        }
        List<HistoryEntry> kept = entries.subList(entries.size() - KEPT, entries.size());
        rewrite(kept);
        return List.copyOf(kept);
    }

    private List<HistoryEntry> readAll() {
        var decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
        try (var channel = Files.newByteChannel(path);
                var reader = new BufferedReader(Channels.newReader(channel, decoder, -1));
                Stream<String> lines = reader.lines()) {
            List<HistoryEntry> entries = new ArrayList<>();
            lines.map(HistoryEntry::parse).flatMap(Optional::stream).forEach(entry -> add(entries, entry));
            return entries;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A line is stored before it runs, and again with its status if it fails. */
    private static void add(List<HistoryEntry> entries, HistoryEntry entry) {
        int started = entry.status() == 0 ? -1 : entries.lastIndexOf(new HistoryEntry(entry.time(), entry.line()));
        if (started < 0) {
            entries.add(entry);
        } else {
            entries.set(started, entry);
        }
    }

    public void append(HistoryEntry entry) {
        try {
            PrivateFiles.append(path, entry.format() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void rewrite(List<HistoryEntry> entries) {
        StringBuilder text = new StringBuilder();
        entries.forEach(entry -> text.append(entry.format()).append('\n'));
        try {
            AtomicFile.write(path, text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
