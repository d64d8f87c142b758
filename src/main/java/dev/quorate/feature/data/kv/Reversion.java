package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.PastKeys;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.PointInTime;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Connections;
import dev.quorate.session.undo.KeyChanges;
import dev.quorate.session.undo.KeyRestore;
import dev.quorate.session.undo.UndoFile;
import dev.quorate.session.undo.UndoJournal;
import dev.quorate.session.undo.WriteSpan;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code kv revert}: restores keys to an earlier revision or time, or undoes the operator's own last write. */
record Reversion(Connections connections, UndoJournal journal, Supplier<ClusterPast> past) {

    private static final Argument<Optional<String>> KEY =
            Argument.optional("key", ValueTypes.KEY, "the key, or a prefix");
    private static final Flag<Boolean> PREFIX = Flag.bool("prefix", "revert all keys that begin with the key");
    private static final Flag<Optional<Long>> REVISION = Flag.optional(
            "rev",
            ValueTypes.DECIMAL.named("revision").completing(CompletionKind.REVISION),
            "the revision whose values are restored");
    private static final Flag<Boolean> LAST =
            Flag.bool("last", "undo the last command that wrote to the cluster from this machine");

    private static final Flag<Optional<String>> FILE =
            Flag.optional("undo-file", ValueTypes.FILE, "restore the keys from an undo file that del saved");

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("kv revert", "Restores keys to their values at an earlier revision or time")
                .sends("KV.Txn")
                .details("""
                        Shows the changes and asks for confirmation. Keys that another client changes in the meantime are skipped and listed.

                          kv revert /app/limit --rev 41
                          kv revert /app/ --prefix --rev 41
                          kv revert /app/ --prefix --at 10:42
                          kv revert --last

                        With a continuous backup (snapshot follow), --at is exact, and also works after a compaction. Without
                        one, it is refused if this machine does not know which changes of the keys came before that time.

                        --last undoes the last put, del, txn, edit, kv import, snapshot put-back or kv revert from this machine,
                        provided that etcd still has the revision before it. Running it again undoes the undo.
                        """)
                .arguments(KEY)
                .flags(PREFIX, REVISION, ClusterPast.AT, LAST, FILE, KeyRestore.PERMANENT)
                .effect(Effect.DESTROYS)
                .inScripts(Reversion::requireWhole);
    }

    /** Requires either {@code --last} or {@code --undo-file} alone, or a key with a revision or a time. */
    private static void requireWhole(Values values) {
        boolean point = values.given(REVISION) || values.given(ClusterPast.AT);

        boolean anyNamed = values.get(KEY).isPresent() || point || values.get(PREFIX);
        Contradiction.refuseBoth(values.given(REVISION), "--rev", values.given(ClusterPast.AT), "--at");
        Contradiction.refuseBoth(values.get(LAST), "--last", values.given(FILE), "--undo-file");
        boolean undo = values.get(LAST) || values.given(FILE);
        if (undo && anyNamed) {
            String flag = values.get(LAST) ? "--last" : "--undo-file";
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    flag + " undoes a whole command, so it takes no key, revision or time",
                    "specify only " + flag);
        }
        if (!undo && values.get(KEY).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "kv revert needs a key",
                    "write kv revert KEY --rev N; to undo your last write, run kv revert --last");
        }
        if (!undo && !point) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "kv revert needs a revision or a time to go back to",
                    "add --rev N or --at TIME; to see the revisions, run kv history "
                            + Quoting.of(values.get(KEY).orElseThrow()) + (values.get(PREFIX) ? " --prefix" : ""));
        }
        values.get(REVISION).ifPresent(RevisionPair::requireRevision);
    }

    void run(Invocation invocation) throws InterruptedException {
        requireWhole(invocation);
        try {
            revert(invocation);
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.COMPACTED || !invocation.get(LAST)) {
                throw e;
            }
            throw e.describedAs(
                    e.failure()
                            .withWhat("the last write cannot be undone: "
                                    + e.failure().what())
                            .withHint(
                                    "restore the old values from a backup: run snapshot list, and then snapshot put-back FILE KEY"));
        }
    }

    private void revert(Invocation invocation) throws InterruptedException {
        Keys keys = connections.client().keys();
        KeyRestore restore = new KeyRestore(connections, journal);
        if (invocation.get(LAST)) {
            undoLast(invocation, keys);
            return;
        }
        if (invocation.get(KEY).isEmpty()) {
            restore.run(invocation, List.of(fromFile(invocation, keys)));
            return;
        }
        Bytes key = Bytes.of(invocation.get(KEY).get());
        KeyRange named = invocation.get(PREFIX) ? KeyRange.prefix(key) : KeyRange.single(key);
        try (PastKeys earlier = earlier(invocation, named)) {
            if (!isOnlyPrefix(invocation, keys, key, earlier)) {
                restore.run(invocation, List.of(KeyChanges.fromNow(keys, named, () -> earlier.read(named))));
                return;
            }
        }
        // A time can be exact for one key, but not for the prefix.
        KeyRange below = KeyRange.prefix(key);
        try (PastKeys earlier = earlier(invocation, below)) {
            restore.run(invocation, List.of(KeyChanges.fromNow(keys, below, () -> earlier.read(below))));
        }
    }

    /** A file of another cluster is not refused, because a restore gives the same cluster a new ID. */
    private KeyChanges.Source fromFile(Invocation invocation, Keys keys) {
        UndoFile file = new UndoFile(Path.of(invocation.get(FILE).orElseThrow()));
        long cluster = clusterId();
        if (file.cluster() != cluster && !invocation.dryRun()) {
            new Confirmation(invocation)
                    .of(new Risk.Loss(
                            "the undo file is from cluster %x, but this is cluster %x"
                                    .formatted(file.cluster(), cluster),
                            Long.toHexString(cluster)));
        }
        return file.restored(keys);
    }

    private long clusterId() {
        return connections.client().membership().list(false).header().clusterId();
    }

    private PastKeys earlier(Invocation invocation, KeyRange range) throws InterruptedException {
        Optional<PointInTime> time = invocation.get(ClusterPast.AT);
        return time.isPresent()
                ? past.get().at(time.get(), connections.client(), range, invocation::note)
                : PastKeys.inCluster(
                        connections.client().keys(), invocation.get(REVISION).orElseThrow());
    }

    /**
     * Without {@code --prefix}, a word that is only the beginning of keys is a prefix if the operator confirms the changes.
     *
     * @throws OperatorException if nobody would be asked
     */
    private static boolean isOnlyPrefix(Invocation invocation, Keys keys, Bytes key, PastKeys earlier) {
        if (invocation.get(PREFIX)
                || hasKeys(keys, KeyRange.single(key), earlier)
                || !hasKeys(keys, KeyRange.prefix(key), earlier)) {
            return false;
        }
        String found = Quoting.of(key.unsafeArray()) + " is not a key, but other keys have this prefix";
        if (!invocation.interactive() || invocation.assumeYes()) {
            throw OperatorException.of(ExitCode.MISSING, found, "add --prefix to revert those keys");
        }
        invocation.note(found + ": using --prefix");
        return true;
    }

    /** Now or {@code earlier}. */
    private static boolean hasKeys(Keys keys, KeyRange range, PastKeys earlier) {
        if (keys.range(RangeRequest.of(range).withCountOnly(true)).count() > 0) {
            return true;
        }
        try (RangePages then = earlier.read(range)) {
            return then.count() > 0;
        }
    }

    /** An undo that stops halfway is itself the last write, so the same command would not continue it. */
    private void undoLast(Invocation invocation, Keys keys) {
        long cluster = clusterId();
        List<UndoJournal.Write> writes = journal.last(cluster);
        if (writes.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.MISSING,
                    "there is no record of a write to this cluster from this machine",
                    "run kv history KEY to see the revisions of a key, then kv revert KEY --rev N to restore one");
        }
        if (invocation.interactive()) {
            invocation.note("Undoing the last write from this machine (revision %d). Run the command again to redo it."
                    .formatted(writes.getLast().revision()));
        }
        Optional<UndoFile> saved = journal.fileOf(writes);
        String toContinue = saved.map(file ->
                        "run kv revert --undo-file " + Quoting.of(file.path().toString()))
                .orElse("run kv revert KEY --prefix --rev %d for the other keys"
                        .formatted(writes.getFirst().revision() - 1));
        List<KeyChanges.Source> changes = saved.map(file -> List.of(file.undone()))
                .orElseGet(() -> WriteSpan.of(writes).stream()
                        .map(span -> span.undone(keys))
                        .toList());
        new KeyRestore(connections, journal, Hint.fix(toContinue)).run(invocation, changes);
    }
}
