package dev.quorate.cluster.shared;

import dev.quorate.cluster.home.EarlierChanges;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.file.ClusterDocument;
import java.util.Optional;

/** Earlier releases shared the saved cluster file, with edits that nobody had applied. Such a record is read without those edits. */
final class EarlierRecord {

    private EarlierRecord() {}

    static SharedRecord withoutDraft(SharedRecord record) {
        SharedFiles files = record.files();
        if (record.filesSince().isPresent() || files.equals(files.asApplied()) || isHalfway(files)) {
            return record;
        }
        ClusterDocument draft = files.clusterFile().orElseThrow().document();
        ClusterDocument applied = files.asApplied().clusterFile().orElseThrow().document();
        if (!draft.faults().isEmpty() || !applied.faults().isEmpty() || !LocalCopy.canHaveDraft(applied.spec())) {
            return record;
        }
        String text =
                record.changes().isEmpty() ? applied.text() : changes(record).madeIn(applied, draft);
        return record.with(files.map((name, own) -> SharedFiles.isClusterFile(name) ? text : own));
    }

    private static boolean isHalfway(SharedFiles files) {
        return files.hasUnfinishedOperation()
                || files.texts().keySet().stream().map(StateFile::named).anyMatch(Optional.of(StateFile.MOVES)::equals);
    }

    private static EarlierChanges changes(SharedRecord record) {
        return new EarlierChanges(
                record.changes().stream()
                        .map(change -> new EarlierChanges.Entry(
                                change.command(), change.outcome() == RecordedChange.Outcome.DONE, change.details()))
                        .toList(),
                record.files().text(StateFile.JOINED).orElse("").lines().toList());
    }
}
