package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.PastKeys;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.undo.KeyChanges;
import dev.quorate.session.undo.KeyChangesView;
import dev.quorate.session.undo.UndoJournal;
import java.util.List;
import java.util.function.Supplier;

/** {@code kv history|diff|revert}: shows and restores earlier versions of keys, which etcd keeps until they are compacted. */
public final class KeyHistoryCommands implements CommandGroup {

    private static final String GROUP = "Keys";
    private static final ValueType<Long> REVISION =
            ValueTypes.DECIMAL.named("revision").completing(CompletionKind.REVISION);

    private static final Argument<String> KEY = Argument.required("key", ValueTypes.KEY, "the key");
    private static final Argument<List<String>> PREFIX = Argument.oneOrMore(
            "prefix", ValueTypes.KEY, "the prefix of the keys, or \"\" for all keys; a second revision may precede it");
    private static final Flag<Boolean> BELOW =
            Flag.bool("prefix", "list the changes and deletions of all keys that begin with the key");
    private static final Flag<Long> LIMIT = Flag.value(
            "limit", ValueTypes.DECIMAL, 100L, "maximum number of versions to show, starting with the newest");
    private static final Flag<List<Long>> REVISIONS = Flag.list(
            "rev",
            REVISION,
            "one revision to compare with the current data, or two revisions to compare with each other");
    private static final Flag<List<PointInTime>> TIMES = Flag.repeated(
            "at",
            ValueTypes.TIME,
            "a time instead of --rev, such as 10:42 or '20m ago'; specify it twice to compare two times");

    private final Connections connections;
    private final Sessions sessions;
    private final Reversion reversion;
    private final Supplier<ClusterPast> past;

    public KeyHistoryCommands(
            Connections connections, Sessions sessions, UndoJournal journal, Supplier<ClusterPast> past) {
        this.connections = connections;
        this.sessions = sessions;
        this.reversion = new Reversion(connections, journal, past);
        this.past = past;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("kv history", "Shows every version of a key that etcd still has")
                        .details("""
                                Deletions are included. etcd does not record times, and a compaction removes old versions. In that case,
                                the command shows the revision at which the history begins.

                                  kv history /app/limit
                                  kv history /app/ --prefix
                                """)
                        .arguments(KEY)
                        .flags(BELOW, LIMIT)
                        .runs(this::history),
                command(
                                "kv diff",
                                "Shows how keys differ between two revisions, or between a revision and the current data")
                        .details("""
                                Lines that begin with - show the old value, and lines that begin with + show the new value.

                                  kv diff --rev 41 /app/
                                  kv diff --rev 41 57 /app/
                                  kv diff --at '20m ago' /app/
                                """)
                        .arguments(PREFIX)
                        .flags(REVISIONS, TIMES)
                        .inScripts(KeyHistoryCommands::requirePoints)
                        .runs(this::diff),
                Reversion.declaration().group(GROUP).answeredByMembers().runs(reversion::run));
    }

    private static CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary).group(GROUP).answeredByMembers();
    }

    private void history(Invocation invocation) throws InterruptedException {
        int limit = Math.toIntExact(Math.clamp(invocation.get(LIMIT), 1, 100_000));
        Bytes key = Bytes.of(invocation.get(KEY));
        KeyHistory.Found found = KeyHistory.of(
                connections.client(),
                invocation.get(BELOW) ? KeyRange.prefix(key) : KeyRange.single(key),
                limit,
                sessions.current().etcd().timeouts().command());
        invocation.print(new KeyHistoryView(found, invocation.hex(), invocation.format() == OutputFormat.AUTO));
        found.remarks().forEach(invocation::note);
    }

    private void diff(Invocation invocation) throws InterruptedException {
        requirePoints(invocation);
        KeyRange range = KeyRange.prefix(Bytes.of(invocation.get(PREFIX).getLast()));
        try (PastKeys before = point(invocation, 0, range);
                PastKeys after = point(invocation, 1, range);
                KeyChanges changes = KeyChanges.of(() -> before.read(range), () -> after.read(range))) {
            invocation.print(new KeyChangesView(changes, invocation.hex()));
        }
    }

    /** @param index 0 for the keys before, 1 for those after */
    private PastKeys point(Invocation invocation, int index, KeyRange range) throws InterruptedException {
        Keys keys = connections.client().keys();
        List<PointInTime> times = invocation.get(TIMES);
        if (times.isEmpty()) {
            return PastKeys.inCluster(
                    keys,
                    index == 0
                            ? revisions(invocation).before()
                            : revisions(invocation).after());
        }
        return index < times.size()
                ? past.get().at(times.get(index), connections.client(), range, invocation::note)
                : PastKeys.inCluster(keys, 0);
    }

    private static void requirePoints(Values values) {
        Contradiction.refuseBoth(values.given(REVISIONS), "--rev", values.given(TIMES), "--at");
        if (!values.given(TIMES)) {
            var _ = revisions(values);
        } else if (values.get(TIMES).size() > 2 || values.get(PREFIX).size() > 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "kv diff requires one prefix, and accepts --at once or twice",
                    "put quotes around a time that contains a space: kv diff --at '2026-03-01 10:42' --at"
                            + " 11:00 PREFIX");
        }
    }

    private static RevisionPair revisions(Values values) {
        List<String> words = values.get(PREFIX);
        return RevisionPair.of(values.get(REVISIONS), words.subList(0, words.size() - 1));
    }
}
