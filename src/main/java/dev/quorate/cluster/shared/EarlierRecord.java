package dev.quorate.cluster.shared;

import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.file.ClusterDocument;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Earlier releases shared the saved cluster file, with edits that nobody had applied. Such a record is read without those edits. */
final class EarlierRecord {

    /** As those releases recorded the commands that left the applied file as it was if the cluster file had any edit. */
    private static final Pattern EDITING =
            Pattern.compile("(cluster (upgrade|downgrade|grow|shrink|migrate)|member replace)\\b.*");

    private static final String APPLYING = "cluster up";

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
        var stored = new AppliedSettings(Optional.of(applied), Map.of(), Optional.empty(), Optional.empty());
        AppliedSettings running = wasLeftBehind(record) ? stored.caughtUpWith(draft.text()) : stored;
        String text = running.complete().orElseThrow().text();
        return record.with(files.map((name, own) -> SharedFiles.isClusterFile(name) ? text : own));
    }

    private static boolean isHalfway(SharedFiles files) {
        return files.hasUnfinishedOperation()
                || files.texts().keySet().stream().map(StateFile::named).anyMatch(Optional.of(StateFile.MOVES)::equals);
    }

    private static boolean wasLeftBehind(SharedRecord record) {
        return record.changes().reversed().stream()
                .takeWhile(
                        change -> !change.command().equals(APPLYING) || change.outcome() != RecordedChange.Outcome.DONE)
                .anyMatch(change -> !change.details().isEmpty()
                        && EDITING.matcher(change.command()).matches());
    }
}
