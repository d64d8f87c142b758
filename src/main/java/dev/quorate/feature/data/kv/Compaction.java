package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.Connections;
import dev.quorate.session.NewestRevision;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.SizeLog;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compacts the history up to a given revision, or to one that is computed from how much history to keep. If neither is given
 * at a prompt, the error message names the newest revision.
 */
record Compaction(Connections connections, Sessions sessions, SizeLog sizes, CompactionGuard guard) {

    static final Argument<Optional<Long>> REVISION = Argument.optional(
            "revision",
            ValueTypes.DECIMAL.named("revision").completing(CompletionKind.REVISION),
            "the oldest revision to keep");
    static final Flag<Optional<Long>> KEEP =
            Flag.optional("keep", ValueTypes.DECIMAL.named("revisions"), "the number of newest revisions to keep");
    static final Flag<Optional<Duration>> OLDER =
            Flag.optional("older", ValueTypes.DURATION, "remove the history that is older than this, such as 1h");
    static final Flag<Boolean> PHYSICAL =
            Flag.bool("physical", "wait until the old revisions have been removed from the database");

    static final String DETAILS = """
            After a compaction, old values of keys can no longer be read. Current values are kept. The space becomes available for new data, but the database file does not shrink until you run defrag. At the prompt, Quorate asks for confirmation.

              compaction 5000          # revision 5000 is the oldest to keep
              compaction --keep 1000   # keeps the newest 1000 revisions
              compaction --older 1h    # keeps the last hour

            etcd does not record the time of a revision. An open console records the current revision every five minutes, and --older uses the latest record that is old enough. If there is no such record, the command fails without compacting.
            """;

    static Effect effect(Values values) {
        return given(values) > 0 ? Effect.DESTROYS : Effect.READS;
    }

    private static long given(Values values) {
        return Stream.of(values.get(REVISION), values.get(KEEP), values.get(OLDER))
                .filter(Optional::isPresent)
                .count();
    }

    /** @throws OperatorException unless exactly one of {@code <revision>}, {@code --keep} and {@code --older} is given */
    static void requireExtent(Values values) {
        if (given(values) == 0) {
            throw missing("for example, compaction --keep 1000 keeps the newest 1000 revisions");
        }
        requireOneExtent(values);
    }

    private static void requireOneExtent(Values values) {
        if (given(values) > 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "only one of <revision>, --keep and --older can be specified");
        }
        if (values.get(KEEP).filter(count -> count < 1).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--keep " + values.get(KEEP).get() + ": the newest revision cannot be compacted",
                    "to keep only the current values, specify --keep 1");
        }
        if (values.get(OLDER).filter(age -> !age.isPositive()).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--older must be greater than 0", "for example, specify --older 1h");
        }
    }

    private static OperatorException missing(String hint) {
        return OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "compaction requires <revision> (the oldest revision to keep), --keep or --older",
                hint);
    }

    void run(Invocation invocation) throws InterruptedException {
        requireOneExtent(invocation);
        Optional<Long> named = invocation.get(REVISION);
        if (named.isPresent()) {
            guard.before(invocation, named.get());
            invocation.print(compact(named.get(), invocation.get(PHYSICAL)));
            return;
        }
        long revision = derived(invocation);
        if (revision < 1) {
            invocation.note("nothing to compact: the cluster does not have that many revisions yet");
            return;
        }
        if (invocation.dryRun()) {
            invocation.note("would compact up to revision " + revision);
            return;
        }
        guard.before(invocation, revision);
        compactUnlessDone(invocation, revision);
    }

    private CompactionView compact(long revision, boolean physical) {
        return new CompactionView(connections.client().keys().compact(revision, physical), revision);
    }

    /** Compacts, or reports that there is nothing to compact because the revision is already compacted. */
    private void compactUnlessDone(Invocation invocation, long revision) {
        try {
            invocation.print(compact(revision, invocation.get(PHYSICAL)));
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.COMPACTED) {
                throw e;
            }
            invocation.note(
                    "nothing to compact: the history before revision " + revision + " has already been compacted");
        }
    }

    private long derived(Invocation invocation) throws InterruptedException {
        EtcdSettings.Timeouts timeouts = sessions.current().etcd().timeouts();
        Optional<Long> keep = invocation.get(KEEP);
        Optional<Duration> older = invocation.get(OLDER);
        if (keep.isEmpty() && older.isEmpty()) {
            throw missing(NewestRevision.of(connections.client(), timeouts.dial())
                    .map(revision -> "the current revision is %d; to keep only the current values, run compaction %d"
                            .formatted(revision, revision))
                    .orElse("run status to see the current revision"));
        }
        ResponseHeader now = NewestRevision.require(connections.client(), timeouts);
        return keep.isPresent() ? now.revision() - keep.get() + 1 : before(older.orElseThrow(), now, invocation);
    }

    private long before(Duration age, ResponseHeader now, Invocation invocation) {
        SizeLog.Entry entry = sizes.before(now.clusterId(), age)
                .filter(found -> found.revision() <= now.revision())
                .orElseThrow(() -> unknown(age, now));
        invocation.note("a console recorded that revision %d was the current revision at %s"
                .formatted(entry.revision(), entry.time()));
        return entry.revision();
    }

    private OperatorException unknown(Duration age, ResponseHeader now) {
        String since = sizes.of(now.clusterId()).stream()
                .findFirst()
                .map(first -> "Quorate has recorded them for this cluster only since " + first.time())
                .orElse("no console has recorded a revision of this cluster yet");
        return OperatorException.of(
                ExitCode.ERROR,
                "cannot determine which revision was current %s ago: etcd does not record times, and %s"
                        .formatted(DurationText.text(age), since),
                ("specify --keep REVISIONS instead (the current revision is %d), or try again later; an"
                                + " open console records the revision every five minutes")
                        .formatted(now.revision()));
    }
}
