package dev.quorate.cluster.migration;

import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.FileEdits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A journal of a release that kept no target. Some of what the members run is then only in the saved cluster file, among its edits. */
record EarlierJournal(ClusterDirectory directory) {

    /** The operations that applied the cluster file. */
    private static final Set<Kind> APPLYING = Set.of(Kind.SETTINGS, Kind.GROW, Kind.VERSION, Kind.TLS_SWITCH);

    /** The command, the outcome and the details of a change in their copy of the shared record. */
    private static final Pattern CHANGE =
            Pattern.compile("(?m)^change (?:[^\\t]*\\t){3}([^\\t]*)\\t(\\w+)\\t([^\\t]*)\\t");

    AppliedSettings completed(AppliedSettings stored) {
        Optional<ClusterDocument> saved = document(directory.file());
        if (saved.isEmpty() || stored.wasCompletedWith(saved.get())) {
            return stored;
        }
        if (!stored.switched().isEmpty() || directory.has(StateFile.RECOVERY) || isApplying()) {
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
        return CHANGE.matcher(directory.state(StateFile.SHARED_BASE).text().orElse(""))
                .results()
                .map(line ->
                        new EarlierChanges.Entry(line.group(1), line.group(2).equals("DONE"), line.group(3)))
                .toList();
    }

    private boolean isApplying() {
        return new OperationJournal(directory)
                .read().stream().anyMatch(operation -> APPLYING.contains(operation.kind()));
    }

    /** A command that wrote only the cluster file has left a backup of it that is newer than the applied file, and has another text. */
    private boolean wasLeftBehind() {
        Path applied = directory.state(StateFile.APPLIED).path();
        return backupOf(directory.file()).toFile().lastModified()
                        > applied.toFile().lastModified()
                && !backupText(directory.file()).equals(backupText(applied));
    }

    private static Optional<String> backupText(Path file) {
        return document(backupOf(file)).map(ClusterDocument::text);
    }

    private static Path backupOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".before");
    }

    private static Optional<ClusterDocument> document(Path file) {
        return AppliedJournal.document(new JournalFile(StateFile.APPLIED, file)).value();
    }
}
