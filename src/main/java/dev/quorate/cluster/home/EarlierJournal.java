package dev.quorate.cluster.home;

import dev.quorate.base.job.Tolerated;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.FileEdits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A journal of a release that kept no target. Some of what the members run is then only in the saved cluster file, among its edits. */
record EarlierJournal(ClusterDirectory directory) {

    /** How those releases began the line of an operation that applies the cluster file. */
    private static final Pattern APPLYING = Pattern.compile("(?m)^(SETTINGS|GROW|VERSION|TLS_SWITCH)\\b");

    /** The command, the outcome and the details of a change in their copy of the shared record. */
    private static final Pattern CHANGE =
            Pattern.compile("(?m)^change (?:[^\\t]*\\t){3}([^\\t]*)\\t(\\w+)\\t([^\\t]*)\\t");

    AppliedSettings completed(AppliedSettings stored) {
        Optional<ClusterDocument> saved = AppliedJournal.valid(directory.file());
        if (saved.isEmpty() || stored.wasCompletedWith(saved.get())) {
            return stored;
        }
        if (!stored.switched().isEmpty() || Files.exists(directory.recovery()) || isApplying()) {
            return stored.towards(saved.get());
        }
        var changes = new EarlierChanges(history(), JoinedMembers.of(directory).names());
        if (stored.complete().isEmpty() || (changes.history().isEmpty() && !wasLeftBehind())) {
            return stored;
        }
        ClusterDocument applied = stored.complete().get();
        return stored.amended(new FileEdits(applied.text(), changes.madeIn(applied, saved.get())));
    }

    private List<EarlierChanges.Entry> history() {
        try {
            return CHANGE.matcher(Files.exists(directory.sharedBase()) ? Files.readString(directory.sharedBase()) : "")
                    .results()
                    .map(line -> new EarlierChanges.Entry(
                            line.group(1), line.group(2).equals("DONE"), line.group(3)))
                    .toList();
        } catch (IOException e) {
            Tolerated.failure("read " + directory.sharedBase(), e);
            return List.of();
        }
    }

    private boolean isApplying() {
        try {
            return Files.exists(directory.operations())
                    && APPLYING.matcher(Files.readString(directory.operations()))
                            .find();
        } catch (IOException e) {
            Tolerated.failure("read " + directory.operations(), e);
            return true;
        }
    }

    /** A command that wrote only the cluster file has left a backup of it that is newer than the applied file, and has another text. */
    private boolean wasLeftBehind() {
        return backupOf(directory.file()).toFile().lastModified()
                        > directory.applied().toFile().lastModified()
                && !backupText(directory.file()).equals(backupText(directory.applied()));
    }

    private static Optional<String> backupText(Path file) {
        return AppliedJournal.valid(backupOf(file)).map(ClusterDocument::text);
    }

    private static Path backupOf(Path file) {
        return file.resolveSibling(file.getFileName() + AppliedJournal.BACKUP);
    }
}
