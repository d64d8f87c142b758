package dev.quorate.backup.destination;

import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.ChangeFileSummary;
import dev.quorate.format.changes.ChangeHeader;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the change files of a series, and finds where one does not lead to the next. */
public record SeriesReader(DestinationFiles destination, Series series) {

    /** Empty if no change file can be read. */
    public Optional<SeriesEnd> end() throws InterruptedException {
        Optional<String> problem = Optional.empty();
        for (int index = series.files().size() - 1; index >= 0; index--) {
            ChangeFileSummary read = read(index, Optional.empty());
            Optional<String> later = problem;
            problem = problemAfter(index, read).or(() -> later);
            if (read.header().isPresent() && read.position().isPresent()) {
                return Optional.of(
                        new SeriesEnd(read.header().get(), read.position().get(), read.stopped(), problem));
            }
        }
        return Optional.empty();
    }

    ChangeFileSummary read(int index, Optional<Consumer<ChangeBatch>> batches) throws InterruptedException {
        return destination.read(series.files().get(index), batches);
    }

    /** The last revision of the file {@code index}, of which {@code read} is the summary. */
    long lastRevision(int index, ChangeFileSummary read) {
        return read.position()
                .map(BackupPosition::revision)
                .orElse(series.name(index).after());
    }

    /** Whether the next file begins no later than this one ends. Damage may have been repaired that way. */
    boolean continues(int index, ChangeFileSummary read) {
        return index + 1 < series.files().size() && series.name(index + 1).after() <= lastRevision(index, read);
    }

    /** What is damaged or missing from the file {@code index} up to the next one. */
    Optional<String> problemAfter(int index, ChangeFileSummary read) throws InterruptedException {
        ChangeFileName name = series.name(index);
        if (read.damage().isPresent()) {
            return Optional.of(location(name.text()) + " " + read.damage().get());
        }
        if (index + 1 == series.files().size()) {
            return read.next().isPresent() ? unlessJustBegun(read.next().get()) : Optional.empty();
        }
        if (series.name(index + 1).number() > name.number() + 1) {
            return Optional.of(
                    read.next().map(next -> location(next) + " is missing").orElse(missing(name.number() + 1)));
        }
        if (!continues(index, read)) {
            return Optional.of("%s is truncated: it ends at revision %d, not %d"
                    .formatted(
                            location(name.text()),
                            lastRevision(index, read),
                            series.name(index + 1).after()));
        }
        return Optional.empty();
    }

    /** The backup agent may have begun the file {@code next} since the destination was listed. */
    private Optional<String> unlessJustBegun(String next) throws InterruptedException {
        boolean exists = destination.storage().names().stream().anyMatch(name -> name.startsWith(next));
        return exists ? Optional.empty() : Optional.of(location(next) + " is missing");
    }

    /** For a file of which only the number is known. */
    String missing(int number) {
        return location(ChangeFileName.beginning(series.id(), number) + "*.changes") + " is missing";
    }

    /** For a series that lacks its first snapshot. */
    String missingSnapshot() throws InterruptedException {
        Optional<String> name = series.missing().stream().findFirst().map(SnapshotName::text);
        if (name.isEmpty() && !series.files().isEmpty()) {
            name = read(0, Optional.empty()).header().map(ChangeHeader::snapshot);
        }
        return location(name.orElse(NameTime.text(series.id()) + "-r*.db")) + " is missing";
    }

    String location(String name) {
        return destination.storage().location(name);
    }
}
