package dev.quorate.cluster.state;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.job.Tolerated;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** One file of a cluster's journal. All reads go through here, so that a missing or damaged file means the same to every reader. */
public record JournalFile(StateFile kind, Path path) {

    private static final int MAX_BYTES = 8 << 20;

    public boolean exists() {
        return Files.exists(path);
    }

    /** @param parser returns nothing for a damaged text, or throws what the parsers of numbers, times, paths and names throw */
    public <T> Stored<T> read(Function<String, Optional<T>> parser) {
        return read(parser, _ -> false);
    }

    /** @param newer recognizes a text of a later release */
    public <T> Stored<T> read(Function<String, Optional<T>> parser, Predicate<String> newer) {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            if (!file.isRegularFile() || file.size() > MAX_BYTES) {
                return new Stored.Damaged<>();
            }
            String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
            if (newer.test(text)) {
                return new Stored.Newer<>();
            }
            return parser.apply(text)
                    .<Stored<T>>map(value ->
                            new Stored.Present<>(value, file.lastModifiedTime().toInstant()))
                    .orElseGet(Stored.Damaged::new);
        } catch (IOException | IllegalArgumentException | DateTimeException | OperatorException e) {
            Tolerated.unreadable(path, e);
            return exists() ? new Stored.Damaged<>() : new Stored.Absent<>();
        }
    }

    public Optional<String> text() {
        return read(Optional::of).value();
    }

    /** None unless the file is present. */
    public List<String> lines() {
        return text().orElse("").lines().toList();
    }

    /** @throws OperatorException if that fails, unless the file is only a {@link StateFile.Trait#REMINDER} */
    public void write(String text) {
        change("write", () -> AtomicFile.write(path, text));
    }

    /** Like {@link #write(String)}, for a file whose time is a part of its meaning. */
    public void write(String text, Instant time) {
        change("write", () -> {
            AtomicFile.write(path, text);
            Files.setLastModifiedTime(path, FileTime.from(time));
        });
    }

    public void delete() {
        change("delete", () -> Files.deleteIfExists(path));
    }

    /** Writes {@code text}, or deletes the file if there is none. */
    public void set(Optional<String> text) {
        text.ifPresentOrElse(this::write, this::delete);
    }

    /** Writes {@code lines}, or deletes the file if there are none. */
    public void setLines(Collection<String> lines) {
        set(lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines) + "\n"));
    }

    /** Adds a line without waiting for the disk. */
    public void append(String line) {
        change("write", () -> PrivateFiles.append(path, line + "\n"));
    }

    @FunctionalInterface
    private interface Change {
        void make() throws IOException;
    }

    private void change(String verb, Change change) {
        try {
            change.make();
        } catch (IOException e) {
            if (!kind.is(StateFile.Trait.REMINDER)) {
                throw OperatorException.of(ExitCode.IO, "cannot " + verb + " " + path, e);
            }
            Tolerated.failure(verb + " " + path, e);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
