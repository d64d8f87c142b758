package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteResponse;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Connections;
import dev.quorate.session.undo.KeyChanges;
import dev.quorate.session.undo.UndoFile;
import dev.quorate.session.undo.UndoJournal;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Shows how to undo a write that removed something, and keeps the undo file of a mass deletion. For single keys, each note is
 * shown once in a console. The write has succeeded by then, so no failure here fails its line.
 */
final class UndoOffers {
    private static final long MANY = 100;

    private final Connections connections;
    private final UndoJournal journal;
    private final AtomicBoolean shownForPut = new AtomicBoolean();
    private final AtomicBoolean shownForDelete = new AtomicBoolean();

    UndoOffers(Connections connections, UndoJournal journal) {
        this.connections = connections;
        this.journal = journal;
    }

    void afterPut(Invocation invocation, Bytes key) {
        if (atTerminal(invocation) && !shownForPut.get() && hadAValue(key)) {
            shownForPut.set(true);
            invocation.note("replaced the previous value; to undo this, run kv revert --last; to see the old value,"
                    + " run kv history " + Quoting.of(key.unsafeArray()));
        }
    }

    /** Asks separately, because a put with {@code prev_kv} is refused for a user who may only write. */
    private boolean hadAValue(Bytes key) {
        RangeRequest request =
                RangeRequest.of(KeyRange.single(key)).withKeysOnly(true).withSerializable(true);
        try {
            return connections.client().keys().range(request).keyValues().stream()
                    .anyMatch(found -> found.version() > 1);
        } catch (OperatorException e) {

            return false;
        }
    }

    void afterDelete(Invocation invocation, KeyRange range, DeleteResponse response) {
        boolean usual = response.deleted() >= MANY && (atTerminal(invocation) || invocation.interactive());
        if (response.deleted() > 0
                && (invocation.given(DeleteArguments.UNDO_FILE) ? invocation.get(DeleteArguments.UNDO_FILE) : usual)) {
            invocation.note(
                    "deleted the keys, and now writing an undo file; to undo the deletion, run kv revert --last");
            invocation.note(keep(range, response.header()));
        } else if (response.deleted() > 0
                && atTerminal(invocation)
                && (!shownForDelete.getAndSet(true) || response.deleted() > 1)) {
            invocation.note("deleted %d %s; to undo this, run kv revert --last"
                    .formatted(response.deleted(), response.deleted() == 1 ? "key" : "keys"));
        }
    }

    /** Reads the keys from the revision before the deletion, which has exactly those that were deleted. */
    private String keep(KeyRange range, ResponseHeader deletion) {
        UndoFile file = journal.deleted(deletion.clusterId(), deletion.revision());
        try (RangePages deleted = KeyChanges.at(connections.client().keys(), range, deletion.revision() - 1)) {
            file.write(deletion.clusterId(), range, deleted.keyValues());
            return "to undo the deletion later, run kv revert --undo-file "
                    + Quoting.of(file.path().toString());
        } catch (IOException | OperatorException e) {

            return "Warning: the keys were deleted, but no undo file was written: " + e.getMessage();
        }
    }

    private static boolean atTerminal(Invocation invocation) {
        return invocation.format() == OutputFormat.AUTO;
    }
}
