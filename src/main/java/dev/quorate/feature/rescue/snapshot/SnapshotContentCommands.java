package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.SnapshotPast;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.format.snapshot.SnapshotContents;
import dev.quorate.format.snapshot.SnapshotKeys;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.view.RangeView;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code snapshot inspect|ls|get}: shows what a snapshot contains. Needs no running etcd. */
public record SnapshotContentCommands(SnapshotDirectory directory, Supplier<ClusterPast> past) implements CommandGroup {

    private static final Argument<Optional<String>> BEGINNING =
            Argument.optional("prefix", ValueTypes.BYTES, "list only keys with this prefix");
    static final Argument<String> KEY =
            Argument.required("key", ValueTypes.KEY, "the key, or with --prefix the key prefix");
    static final Flag<Boolean> PREFIX = Flag.bool("prefix", "select all keys that begin with the given key");
    private static final Flag<Boolean> VALUE_ONLY =
            Flag.bool("print-value-only", "print values without their keys, in the simple format");
    static final Flag<Optional<Long>> REVISION =
            Flag.optional("rev", ValueTypes.DECIMAL.named("revision"), "the revision to read (default: the latest)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                SnapshotCommands.command("snapshot inspect", "Shows the cluster information stored in a snapshot")
                        .details("""
                                Shows members, users, roles, alarms, leases, versions, and the number of keys under each prefix.
                                No cluster is required.

                                  snapshot inspect backup.db
                                """)
                        .arguments(SnapshotCommands.FILE)
                        .runs(this::inspect),
                SnapshotCommands.command("snapshot ls", "Lists the keys in a snapshot")
                        .details("""
                                No cluster is required.

                                  snapshot ls backup.db /registry/pods/
                                  snapshot ls /backups/prod /app/ --at 10:42
                                """)
                        .arguments(SnapshotCommands.FILE_OR_DESTINATION, BEGINNING)
                        .flags(ClusterPast.AT, REVISION)
                        .runs(this::list),
                SnapshotCommands.command("snapshot get", "Gets a key, or all keys with a prefix, from a snapshot")
                        .details("""
                                Works like get, but reads a snapshot. No cluster is required.

                                  snapshot get backup.db /app/limit
                                  snapshot get backup.db /app/ --prefix
                                  snapshot get /backups/prod /app/limit --at '20m ago'

                                For a continuous backup, --at is exact. For a directory of snapshots, it selects the last snapshot
                                before that time. For a single snapshot, it uses the revisions that this machine has recorded.
                                """)
                        .arguments(SnapshotCommands.FILE_OR_DESTINATION, KEY)
                        .flags(PREFIX, VALUE_ONLY, ClusterPast.AT, REVISION)
                        .runs(this::get));
    }

    static SnapshotPast chosen(Invocation invocation, ClusterPast past) throws InterruptedException {
        return past.inSnapshots()
                .of(
                        invocation.get(SnapshotCommands.FILE_OR_DESTINATION),
                        invocation.get(ClusterPast.AT),
                        invocation.get(REVISION),
                        invocation::note);
    }

    static KeyRange range(Invocation invocation) {
        Bytes key = Bytes.of(invocation.get(KEY));
        return invocation.get(PREFIX) ? KeyRange.prefix(key) : KeyRange.single(key);
    }

    private void inspect(Invocation invocation) {
        SnapshotContentsView view = directory.read(
                invocation.get(SnapshotCommands.FILE),
                file -> new SnapshotContentsView(SnapshotContents.of(file), LossList.of(file)));
        invocation.print(view);
        view.loss().ifPresent(loss -> loss.warning().forEach(invocation::note));
    }

    private void list(Invocation invocation) throws InterruptedException {
        KeyRange range = KeyRange.prefix(Bytes.of(invocation.get(BEGINNING).orElse("")));
        try (SnapshotPast snapshot = chosen(invocation, past.get());
                SnapshotKeys keys = snapshot.keys(range)) {
            invocation.print(new SnapshotKeysView(keys.revision(), keys.names(), invocation.hex()));
        }
    }

    private void get(Invocation invocation) throws InterruptedException {
        RangeView.Lines lines = invocation.get(VALUE_ONLY) ? RangeView.Lines.VALUES : RangeView.Lines.KEYS_AND_VALUES;
        try (SnapshotPast snapshot = chosen(invocation, past.get());
                SnapshotKeys keys = snapshot.keys(range(invocation))) {
            invocation.print(new RangeView(keys.pages(), lines, invocation.hex()));
        }
    }
}
