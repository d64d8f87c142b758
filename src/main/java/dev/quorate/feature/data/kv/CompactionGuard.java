package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.session.Connections;
import dev.quorate.session.NewestRevision;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.undo.UndoJournal;
import java.util.List;

/** Says at the prompt what a compaction ends, and asks. Scripts and single commands are not asked, as with etcdctl. */
record CompactionGuard(Connections connections, Sessions sessions, UndoJournal journal) {

    void before(Invocation invocation, long revision) throws InterruptedException {
        if (!sessions.atPrompt() || !invocation.interactive() || invocation.dryRun()) {
            return;
        }
        Session session = sessions.current();
        ResponseHeader now =
                NewestRevision.require(connections.client(), session.etcd().timeouts());
        if (revision > now.revision() || revision <= 1) {
            return; // etcd refuses, or there is no history before it
        }
        String history = revision == now.revision()
                ? "All history of %s will be removed permanently.".formatted(session.shownName())
                : "The history of %s before revision %d (of %d) will be removed permanently."
                        .formatted(session.shownName(), revision, now.revision());
        String undo = endsUndo(now.clusterId(), revision)
                ? " Your last write can then not be undone with kv revert --last."
                : "";
        new Confirmation(invocation).atTerminal(new Risk.Disruption(history + " Current values are kept." + undo));
    }

    /** An undo reads the revision before the write, unless it has a file. */
    private boolean endsUndo(long cluster, long revision) {
        try {
            List<UndoJournal.Write> writes = journal.last(cluster);
            return !writes.isEmpty()
                    && writes.getFirst().revision() <= revision
                    && journal.fileOf(writes).isEmpty();
        } catch (OperatorException e) {
            Tolerated.failure("read the undo journal", e);
            return false;
        }
    }
}
