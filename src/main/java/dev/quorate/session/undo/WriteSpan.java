package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Writes of one command with consecutive revisions, which are undone together.
 *
 * @param first the first revision that was written
 * @param last the last revision that was written
 */
public record WriteSpan(KeyRange range, long first, long last) {

    private static final Comparator<UndoJournal.Write> ORDER = Comparator.comparingLong(UndoJournal.Write::revision)
            .thenComparing(write -> write.range().key());

    /** @param writes of one command; no key may be in two of the resulting spans */
    public static List<WriteSpan> of(List<UndoJournal.Write> writes) {
        List<WriteSpan> spans = new ArrayList<>();
        for (UndoJournal.Write write : writes.stream().sorted(ORDER).toList()) {
            WriteSpan next = new WriteSpan(write.range(), write.revision(), write.revision());
            if (!spans.isEmpty() && spans.getLast().goesOnWith(next)) {
                WriteSpan span = spans.removeLast();
                next = new WriteSpan(span.range.with(next.range), span.first, next.last);
            }
            spans.add(next);
        }
        return spans;
    }

    /** Whether {@code next} has the next revision, or is from the same transaction and overlaps, as deletions may. */
    private boolean goesOnWith(WriteSpan next) {
        return last + 1 == next.first || (last == next.first && range.contains(next.range.key()));
    }

    /** The changes that undo these writes. */
    public KeyChanges.Source undone(Keys keys) {
        return KeyChanges.between(keys, range, last, first - 1);
    }
}
