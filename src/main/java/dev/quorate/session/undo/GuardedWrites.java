package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Compare;
import dev.quorate.adapter.etcd.Compare.NumberTarget;
import dev.quorate.adapter.etcd.Compare.Operator;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.OperationResponse;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Quoting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Writes changes in transactions of many keys. A transaction succeeds only if all its keys are still in the state
 * {@code before}. If some are not, its response shows which, and it is repeated without them.
 *
 * <p>An object of Kubernetes gets a transaction, and so a revision, of its own.
 */
final class GuardedWrites {

    /** etcd allows 128 operations per transaction by default. */
    private static final int MAX_KEYS = 100;

    /** etcd allows requests of 1.5 MiB by default. A larger value is written in a transaction of its own. */
    private static final int MAX_BYTES = 1 << 20;

    /** The old values are not sent, but they stay in memory until their transaction is written. */
    private static final int MAX_OLD_BYTES = 16 << 20;

    private static final int MAX_KEY_SHOWN_LENGTH = 80;

    private final Keys keys;
    private final UndoJournal.Entry journal;
    private final BiConsumer<Bytes, Long> onWritten;
    private final List<KeyChange> batch = new ArrayList<>();
    private final List<Bytes> refused = new ArrayList<>();
    private int bytes;
    private long oldBytes;
    private long written;

    /** @param onWritten gets each changed key with the revision of that change */
    GuardedWrites(Keys keys, UndoJournal.Entry journal, BiConsumer<Bytes, Long> onWritten) {
        this.onWritten = onWritten;
        this.keys = keys;
        this.journal = journal;
    }

    void add(KeyChange change) {
        int size = change.size();
        boolean alone = change.isOfKubernetes();
        if (alone || batch.size() == MAX_KEYS || bytes + size > MAX_BYTES || oldBytes > MAX_OLD_BYTES) {
            flush();
        }
        batch.add(change);
        bytes += size;
        oldBytes += change.before().map(old -> old.value().length()).orElse(0);
        if (alone) {
            flush();
        }
    }

    /**
     * Fails if etcd would refuse {@code change} because of its size. The limit is a setting of the server, so a large change is sent in a
     * transaction whose condition is never true.
     */
    void requireAccepted(KeyChange change) {
        if (change.size() <= MAX_BYTES) {
            return;
        }
        Compare never = new Compare.OfNumber(change.key(), Operator.EQUAL, NumberTarget.MODIFY, -1);
        try {
            keys.transact(new TxnRequest(List.of(never), List.of(write(change)), List.of(inspect(change))));
        } catch (OperatorException e) {
            String what = "nothing was changed, because %s (%s) cannot be written: %s"
                    .formatted(
                            Excerpt.of(Quoting.of(change.key().unsafeArray()), MAX_KEY_SHOWN_LENGTH),
                            ByteSize.text(change.size()),
                            e.failure().what());
            throw new OperatorException(
                    new Failure(what, e.failure().next(), e.failure().exitCode()), e);
        }
    }

    /** Writes the changes that have not been written yet. */
    void flush() {
        List<KeyChange> left = List.copyOf(batch);
        batch.clear();
        bytes = 0;
        oldBytes = 0;
        while (!left.isEmpty()) {
            TxnResponse answer = keys.transact(new TxnRequest(
                    left.stream().map(GuardedWrites::unchanged).toList(),
                    left.stream().map(GuardedWrites::write).toList(),
                    left.stream().map(GuardedWrites::inspect).toList()));
            if (answer.succeeded()) {
                written += left.size();
                left.forEach(
                        change -> onWritten.accept(change.key(), answer.header().revision()));
                journal.add(answer.header(), range(left));
                return;
            }
            left = unchanged(left, answer);
        }
    }

    private static KeyRange range(List<KeyChange> changes) {
        List<Bytes> sorted = changes.stream().map(KeyChange::key).sorted().toList();
        return KeyRange.between(sorted.getFirst(), KeyRange.after(sorted.getLast()));
    }

    private static Compare unchanged(KeyChange change) {
        return new Compare.OfNumber(change.key(), Operator.EQUAL, NumberTarget.MODIFY, revisionBefore(change));
    }

    /** The revision to compare with. For etcd, a missing key has revision 0. */
    private static long revisionBefore(KeyChange change) {
        return change.before().map(KeyValue::modRevision).orElse(0L);
    }

    private static Operation write(KeyChange change) {
        if (change.after().isEmpty()) {
            return new Operation.Delete(new DeleteRequest(KeyRange.single(change.key()), false));
        }
        KeyValue after = change.after().get();
        return new Operation.Put(PutRequest.of(change.key(), after.value()).withLease(after.lease()));
    }

    private static Operation inspect(KeyChange change) {
        return new Operation.Range(
                RangeRequest.of(KeyRange.single(change.key())).withKeysOnly(true));
    }

    /** The changes whose keys are unchanged according to {@code answer}. The other keys are added to the refused ones. */
    private List<KeyChange> unchanged(List<KeyChange> changes, TxnResponse answer) {
        Map<Bytes, Long> revisions = new HashMap<>();
        for (OperationResponse response : answer.responses()) {
            if (response instanceof OperationResponse.Range range) {
                range.response().keyValues().forEach(found -> revisions.put(found.key(), found.modRevision()));
            }
        }
        List<KeyChange> unchanged = new ArrayList<>();
        for (KeyChange change : changes) {
            if (revisions.getOrDefault(change.key(), 0L) == revisionBefore(change)) {
                unchanged.add(change);
            } else if (revisions.containsKey(change.key()) || !mayBeCollected(change)) {
                refused.add(change.key());
            }
        }
        return unchanged;
    }

    /** Once an owner is deleted, Kubernetes may be quicker to delete its dependents. That is no conflict. */
    private static boolean mayBeCollected(KeyChange change) {
        return change.kind() == KeyChange.Kind.DELETED && change.isOfKubernetes();
    }

    /** How many keys were changed. */
    long written() {
        return written;
    }

    /** The keys that somebody else had changed. */
    List<Bytes> refused() {
        return refused;
    }
}
