package dev.quorate.cluster.home;

import dev.quorate.base.job.Tolerated;
import dev.quorate.model.spec.file.ClusterDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** A journal of a release that kept no target. Some of what the members run is then only in the saved cluster file, among its edits. */
record EarlierJournal(ClusterDirectory directory) {

    /** How those releases began the line of an operation that applies the cluster file. */
    private static final Pattern APPLYING = Pattern.compile("(?m)^(SETTINGS|GROW|VERSION|TLS_SWITCH)\\b");

    AppliedSettings completed(AppliedSettings stored) {
        Optional<ClusterDocument> saved = AppliedJournal.valid(directory.file());
        if (saved.isEmpty() || stored.wasCompletedWith(saved.get())) {
            return stored;
        }
        if (!stored.switched().isEmpty() || Files.exists(directory.recovery()) || isApplying()) {
            return stored.towards(saved.get());
        }
        return wasLeftBehind() ? stored.caughtUpWith(saved.get().text()) : stored;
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
