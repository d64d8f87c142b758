package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.SnapshotPast;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.SnapshotKeys;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Connections;
import dev.quorate.session.undo.KeyChange;
import dev.quorate.session.undo.KeyChanges;
import dev.quorate.session.undo.KeyChangesView;
import dev.quorate.session.undo.KeyRestore;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** {@code snapshot diff|put-back}: compares a snapshot with the cluster or another snapshot, and restores keys from it. */
public record SnapshotChangeCommands(
        Connections connections, KeyRestore restore, SnapshotDirectory directory, Supplier<ClusterPast> past)
        implements CommandGroup {

    private static final Argument<Optional<String>> OTHER = Argument.optional(
            "other",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "a later snapshot (default: the current cluster)");
    private static final Flag<String> ONLY =
            Flag.value("prefix", ValueTypes.BYTES.named("prefix"), "", "compare only keys with this prefix");

    private static final Flag<Boolean> UNCERTAIN =
            Flag.bool("uncertain", "compare only the uncertain and missing keys of a salvaged snapshot");
    private static final Flag<Boolean> KEYS_ONLY = Flag.bool("keys-only", "list the keys that differ, without values");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                SnapshotCommands.command(
                                "snapshot diff", "Compares the keys of a snapshot with another snapshot or the cluster")
                        .details("""
                                Lines marked - come from the first snapshot. Lines marked + come from the second snapshot or from
                                the current cluster.

                                  snapshot diff monday.db tuesday.db
                                  snapshot diff monday.db --prefix /app/
                                """)
                        .arguments(SnapshotCommands.FILE, OTHER)
                        .flags(ONLY, UNCERTAIN, KEYS_ONLY)
                        .runs(this::diff),
                SnapshotCommands.command("snapshot put-back", "Puts keys from a snapshot back into the cluster")
                        .sends("KV.Txn")
                        .answeredByMembers()
                        .effect(Effect.WRITES)
                        .details("""
                                Shows what would change and asks for confirmation. Keys that another client changes in the meantime
                                are skipped and listed. Keys that are not in the snapshot are kept. To undo the change, run
                                kv revert --last.

                                  snapshot put-back backup.db /app/limit
                                  snapshot put-back backup.db /app/ --prefix
                                  snapshot put-back /backups/prod /app/ --prefix --at 10:42
                                """)
                        .arguments(SnapshotCommands.FILE_OR_DESTINATION, SnapshotContentCommands.KEY)
                        .flags(
                                SnapshotContentCommands.PREFIX,
                                ClusterPast.AT,
                                SnapshotContentCommands.REVISION,
                                KeyRestore.PERMANENT)
                        .runs(this::putBack));
    }

    private void diff(Invocation invocation) {
        KeyRange range = KeyRange.prefix(Bytes.of(invocation.get(ONLY)));
        try (OpenedSnapshot first = directory.open(invocation.get(SnapshotCommands.FILE));
                SnapshotKeys keys = SnapshotKeys.open(first.file(), range)) {
            Optional<String> other = invocation.get(OTHER);
            if (other.isEmpty()) {
                print(invocation, keys, compared(invocation, first), inCluster(range));
                return;
            }
            try (OpenedSnapshot second = directory.open(other.get());
                    SnapshotKeys later = SnapshotKeys.open(second.file(), range)) {
                print(invocation, keys, compared(invocation, first, second), later.pages());
            }
        }
    }

    private RangePages inCluster(KeyRange range) {
        return KeyChanges.at(connections.client().keys(), range, 0);
    }

    private static Predicate<Bytes> compared(Invocation invocation, OpenedSnapshot... snapshots) {
        if (!invocation.get(UNCERTAIN)) {
            return _ -> true;
        }
        return Stream.of(snapshots)
                .flatMap(snapshot -> LossList.of(snapshot.file()).stream())
                .<Predicate<Bytes>>map(loss -> loss.named()::contains)
                .reduce(Predicate::or)
                .orElseThrow(() ->
                        ReducedCopy.notSalvaged(invocation.get(OTHER).orElse(invocation.get(SnapshotCommands.FILE))));
    }

    private static void print(Invocation invocation, SnapshotKeys before, Predicate<Bytes> compared, RangePages after) {
        try (KeyChanges changes = new KeyChanges(before.pages(), after)) {
            nameSides(invocation, before, after);
            Iterable<KeyChange> shown = () -> StreamSupport.stream(changes.spliterator(), false)
                    .filter(change -> compared.test(change.key()))
                    .iterator();
            invocation.print(
                    invocation.get(KEYS_ONLY)
                            ? new ChangedKeysView(shown, invocation.hex())
                            : new KeyChangesView(shown, invocation.hex()));
        }
    }

    private static void nameSides(Invocation invocation, SnapshotKeys before, RangePages after) {
        invocation.note("- is %s (revision %d), + is %s (revision %d)"
                .formatted(
                        Quoting.of(invocation.get(SnapshotCommands.FILE)),
                        before.pages().header().revision(),
                        invocation.get(OTHER).map(Quoting::of).orElse("the cluster now"),
                        after.header().revision()));
    }

    private void putBack(Invocation invocation) throws InterruptedException {
        try (SnapshotPast snapshot = SnapshotContentCommands.chosen(invocation, past.get())) {
            snapshot.file().requireUnchanged();
            putBack(invocation, snapshot, SnapshotContentCommands.range(invocation));
        }
    }

    private void putBack(Invocation invocation, SnapshotPast snapshot, KeyRange range) {
        try (SnapshotKeys keys = snapshot.keys(range)) {
            if (keys.names().isEmpty()) {
                String name = snapshot.name();
                throw OperatorException.of(
                        ExitCode.MISSING,
                        name + " does not contain this key",
                        "to list its keys, run: snapshot ls " + name);
            }
            KeyChanges.Source changes = KeyChanges.fromNow(connections.client().keys(), range, keys::pages);
            restore.run(invocation, List.of(changes.withoutDeletions()));
        }
    }
}
