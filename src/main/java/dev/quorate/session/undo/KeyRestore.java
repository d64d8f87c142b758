package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.model.application.PatroniSystemId;
import dev.quorate.session.Connections;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Restores keys to another state: shows what would change, asks for confirmation, and writes the keys that nobody else has
 * changed in the meantime. This can be undone like any other write.
 *
 * @param toContinue what the operator does if only some keys were written, as an imperative
 */
public record KeyRestore(Connections connections, UndoJournal journal, Hint toContinue) {

    /** Every command that calls {@link #run} or {@link #load} declares it. See {@link EndedLeases}. */
    public static final Flag<Boolean> PERMANENT =
            Flag.bool("permanent", "also write the keys whose leases no longer exist, as keys that never expire");

    /** Maximum number of keys that a message names. */
    private static final int NAMED = 5;

    public KeyRestore(Connections connections, UndoJournal journal) {
        this(connections, journal, Hint.AGAIN);
    }

    /**
     * Makes {@code changes}. They are opened twice: once to show them, and once to write them.
     *
     * @param changes from the state that the keys should still have; no key may occur twice
     * @throws OperatorException if the operator does not confirm, or some keys were changed in the meantime; the others are
     *     written then
     */
    public void run(Invocation invocation, List<KeyChanges.Source> changes) {
        run(invocation, changes, "nothing to change: the keys already have those values", false);
    }

    /** Like {@link #run}, for values from a file. A dry run prints all changes, so that they can be reviewed. */
    public void load(Invocation invocation, KeyChanges.Source changes) {
        run(
                invocation,
                List.of(changes),
                "nothing to change: the cluster already has these keys and values",
                invocation.dryRun());
    }

    private void run(Invocation invocation, List<KeyChanges.Source> changes, String unchanged, boolean printsAll) {
        var leases = new EndedLeases(connections.client().leases(), invocation.get(PERMANENT));
        ChangePreview preview = new ChangePreview();
        each(changes, change -> preview.add(change, leases));
        if (preview.isEmpty()) {
            invocation.note(preview.skipped()
                    .map(skipped -> "nothing was changed; " + skipped)
                    .orElse(unchanged));
            return;
        }
        if (printsAll) {
            changes.forEach(source -> print(invocation, source, leases));
        } else {
            preview.show(invocation.hex(), invocation::note);
        }
        preview.skipped().ifPresent(invocation::note);
        preview.warnings.forEach(warning -> invocation.note("warning: " + warning));
        if (preview.addsKubernetesObjects()) {
            invocation.note(
                    "warning: Kubernetes can delete objects again if their owners were deleted too; kube restore prevents that");
        }

        if (invocation.dryRun()) {
            invocation.note(preview.summary("would be"));
            return;
        }
        new Confirmation(invocation).of(new Risk.Disruption(preview.summary("will be")));
        GuardedWrites writes = write(invocation, (_, _) -> {}, target -> {
            preview.largest().ifPresent(target::requireAccepted);
            each(changes, change -> leases.applyTo(change).ifPresent(target::add));
        });
        invocation.print(new RestoredKeysView(writes.written(), writes.refused()));
        requireNoneRefused(writes.refused());
    }

    /**
     * Makes changes in their order, for a caller that has shown them and asked.
     *
     * @return the revision of each key that was written; the others were changed by somebody else in the meantime
     */
    public Map<Bytes, Long> write(Invocation invocation, List<KeyChange> changes) {
        Map<Bytes, Long> revisions = new HashMap<>();
        write(invocation, revisions::put, target -> changes.forEach(target::add));
        return revisions;
    }

    private static void each(List<KeyChanges.Source> changes, Consumer<KeyChange> consumer) {
        for (KeyChanges.Source source : changes) {
            try (KeyChanges open = source.open()) {
                open.forEach(consumer);
            }
        }
    }

    private static void print(Invocation invocation, KeyChanges.Source source, EndedLeases leases) {
        try (KeyChanges all = source.open()) {
            Iterable<KeyChange> made = () -> StreamSupport.stream(all.spliterator(), false)
                    .flatMap(change -> leases.applyTo(change).stream())
                    .iterator();
            invocation.print(new KeyChangesView(made, invocation.hex()));
        }
    }

    private GuardedWrites write(
            Invocation invocation, BiConsumer<Bytes, Long> onWritten, Consumer<GuardedWrites> changes) {
        GuardedWrites writes = new GuardedWrites(connections.client().keys(), journal.begin(), onWritten);
        try {
            changes.accept(writes);
            writes.flush();
        } catch (FailureException e) {
            if (writes.written() > 0) {
                invocation.note(writes.written()
                        + " keys were changed before the failure; " + toContinue.text() + " to continue, or run kv"
                        + " revert --last to undo the changes");
            }
            throw e;
        }
        return writes;
    }

    private static void requireNoneRefused(List<Bytes> refused) {
        if (refused.isEmpty()) {
            return;
        }
        throw OperatorException.of(
                ExitCode.ERROR,
                "these keys were skipped because another client changed them in the meantime: "
                        + named(refused, refused.size()),
                "to see what happened to a key, run kv history KEY");
    }

    /** @param first of {@code count} keys */
    private static String named(List<Bytes> first, long count) {
        return first.stream()
                        .limit(NAMED)
                        .map(key -> Quoting.of(key.unsafeArray()))
                        .collect(Collectors.joining(", "))
                + (count > NAMED ? " and " + (count - NAMED) + " more" : "");
    }

    /**
     * The result of restoring keys.
     *
     * @param refused keys that were not written, because somebody else had changed them
     */
    private record RestoredKeysView(long changed, List<Bytes> refused) implements View {

        @Override
        public Tree tree() {
            return Tree.fields()
                    .put("changed", changed)
                    .putUnlessEmpty(
                            "refused",
                            refused.stream()
                                    .map(key -> Tree.of(key.unsafeArray()))
                                    .toList())
                    .build();
        }

        @Override
        public Table table() {
            return Table.leftAligned(
                    List.of("changed", "refused"),
                    List.of(new Cells().number(changed).number(refused.size())));
        }

        @Override
        public void lines(LineSink out) {
            out.line(changed == 1 ? "1 key changed" : changed + " keys changed");
        }
    }

    /** Summarizes changes: their number, and the first of them. */
    static final class ChangePreview {

        private static final int SHOWN = 10;
        private static final int MAX_LINE_LENGTH = 160;

        private final List<KeyChange> first = new ArrayList<>();
        private final List<Bytes> firstSkipped = new ArrayList<>();
        private final List<String> warnings = new ArrayList<>();
        private Optional<KeyChange> largest = Optional.empty();
        private long written;
        private long deleted;
        private long addedObjects;
        private long skipped;

        void add(KeyChange change, EndedLeases leases) {
            if (leases.skips(change) && ++skipped <= NAMED) {
                firstSkipped.add(change.key());
            }
            leases.applyTo(change).ifPresent(this::add);
        }

        private void add(KeyChange change) {
            if (largest.isEmpty() || change.size() > largest.get().size()) {
                largest = Optional.of(change);
            }
            if (first.size() < SHOWN) {
                first.add(change);
            }
            if (change.kind() == KeyChange.Kind.DELETED) {
                deleted++;
            } else {
                written++;
            }
            if (change.kind() == KeyChange.Kind.ADDED && change.isOfKubernetes()) {
                addedObjects++;
            }

            if (change.before().isPresent() && change.after().isPresent()) {
                PatroniSystemId.warning(change.before().get(), change.after().get())
                        .ifPresent(warnings::add);
            }
        }

        Optional<KeyChange> largest() {
            return largest;
        }

        boolean addsKubernetesObjects() {
            return addedObjects > 1;
        }

        boolean isEmpty() {
            return written + deleted == 0;
        }

        /** The note about the keys whose leases have ended, if there are any. */
        Optional<String> skipped() {
            return skipped == 0
                    ? Optional.empty()
                    : Optional.of(
                            "skipping keys whose leases no longer exist: %s; to write them as keys that never expire, add --permanent"
                                    .formatted(named(firstSkipped, skipped)));
        }

        /** Shows the first changes as {@code kv diff} does, with long lines cut. */
        void show(boolean hex, Consumer<String> note) {
            new KeyChangesView(first, hex).lines(new Notes(note));
            long more = written + deleted - first.size();
            if (more > 0) {
                note.accept(String.format(Locale.ROOT, "... and %,d more keys", more));
            }
        }

        private record Notes(Consumer<String> note) implements LineSink {
            @Override
            public boolean decodes() {
                return true;
            }

            @Override
            public void write(byte[] bytes) {
                throw new UnsupportedOperationException("changes come line by line");
            }

            @Override
            public void change(String text) {
                note.accept(Excerpt.of(text, MAX_LINE_LENGTH));
            }
        }

        /**
         * Describes the changes: {@code 2 keys will be written, 1 deleted}. {@code happens} is {@code will be} or a similar
         * phrase.
         */
        String summary(String happens) {
            if (written == 0) {
                return keys(deleted) + " " + happens + " deleted";
            }
            String text = keys(written) + " " + happens + " written";
            return deleted == 0 ? text : String.format(Locale.ROOT, "%s, %,d deleted", text, deleted);
        }

        private static String keys(long count) {
            return count == 1 ? "1 key" : String.format(Locale.ROOT, "%,d keys", count);
        }
    }
}
