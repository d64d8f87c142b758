package dev.quorate.cluster.migration;

import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.PortableFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Earlier releases shared the saved cluster file, with edits that nobody had applied. Such a record is read without those edits.
 *
 * @param files by their names in the journal, and the cluster file
 */
public record EarlierRecord(Map<String, String> files, List<EarlierChanges.Entry> history) {

    /** The cluster file that the members run, if the record has another one. */
    public Optional<String> appliedFile() {
        String saved = files.get(ClusterFile.NAME);
        String last = files.get(StateFile.APPLIED.fileName());
        if (saved == null || last == null || saved.equals(last) || isHalfway()) {
            return Optional.empty();
        }
        ClusterDocument draft = new PortableFile(saved).document();
        ClusterDocument applied = new PortableFile(last).document();
        if (!draft.faults().isEmpty()
                || !applied.faults().isEmpty()
                || !MemberOwner.of(applied.spec()).allows(OwnerTask.CONFIGURE)) {
            return Optional.empty();
        }
        List<String> joined =
                files.getOrDefault(StateFile.JOINED.fileName(), "").lines().toList();
        return Optional.of(
                history.isEmpty() ? applied.text() : new EarlierChanges(history, joined).madeIn(applied, draft));
    }

    private boolean isHalfway() {
        return files.keySet().stream()
                .flatMap(name -> StateFile.named(name).stream())
                .anyMatch(kind -> kind == StateFile.MOVES || kind.is(StateFile.Trait.UNFINISHED));
    }
}
