package dev.quorate.change.runner;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.UpdateClusterFile;
import dev.quorate.change.records.RecordOperation;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.State;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.kernel.plan.StepOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps an operation on record from its first change, so that it is known as unfinished whatever ends the console. A journal that cannot
 * be written is only a warning here; {@link RecordOperation} writes the entries that keep other changes from doing harm.
 */
final class OperationRecorder implements StepGate, PlanListener {

    private final OperationContext cluster;
    private final OperationJournal journal;
    private final List<UnfinishedOperation> records;
    private final Consumer<String> warnings;
    private boolean begun;

    /** Whether a failure leaves something to continue. */
    private boolean leftTraces;

    OperationRecorder(ClusterOperation operation, OperationContext cluster, Consumer<String> warnings) {
        this.warnings = warnings;
        this.cluster = cluster;
        this.journal = new OperationJournal(cluster.clusterDirectory());
        this.records = operation.records(cluster.cluster());
    }

    /** Records that the operation that was running has been paused. */
    static void pause(ClusterDirectory cluster) {
        update(
                new OperationJournal(cluster),
                entry -> entry.progress().state() == State.RUNNING,
                entry -> Optional.of(entry.in(State.PAUSED, "")));
    }

    @Override
    public synchronized void before(Step step) throws InterruptedException {
        if (records.isEmpty() || !step.changes()) {
            return;
        }

        if (!begun) {
            begun = true;
            for (UnfinishedOperation own : records) {
                begin(own);
            }
        }
        leftTraces |= step.isPausePoint()
                || step.unwrapped() instanceof UpdateClusterFile
                || records.stream().anyMatch(own -> step.target().equals(own.member()));
    }

    private void begin(UnfinishedOperation own) throws InterruptedException {
        Optional<UnfinishedOperation> earlier = journal.find(own);
        leftTraces |= earlier.isPresent();
        UnfinishedOperation entry = earlier.map(found -> continuing(found, own)).orElse(own);
        try {
            journal.put(entry.in(State.RUNNING, LockOwner.user(cluster.tools())));
        } catch (OperatorException e) {
            Tolerated.failure("write " + journal.file(), e);
            warnings.accept(
                    "warning: cannot write %s, so 'status' will not report %s if it stops halfway. In that case, run '%s'"
                            .formatted(
                                    journal.file(), own.name(), own.commands().toContinue()));
        }
    }

    /** A run that continues keeps what the earlier one has recorded. */
    static UnfinishedOperation continuing(UnfinishedOperation earlier, UnfinishedOperation own) {
        if (own.progress().exclusive()) {
            return own;
        }
        if (earlier.progress().exclusive()) {
            return earlier;
        }
        return earlier.hasArgumentsOf(own)
                ? own.withCompleted(earlier.progress().completedOn())
                : own;
    }

    @Override
    public synchronized void stepFinished(StepOutcome outcome) {
        if (begun && outcome.changed() && outcome.step().completesMember()) {
            updateOwn(entry -> Optional.of(entry.completedOn(outcome.step().target())));
        }
    }

    /** Records how the plan has ended. A no to one of its questions is a pause, and is reported as such. */
    synchronized FailureException after(FailureException failure) {
        if (!begun) {
            return failure;
        }
        State state = failure.declined() ? State.PAUSED : State.STOPPED;
        updateOwn(entry ->
                leftTraces ? Optional.of(entry.in(state, entry.progress().by())) : Optional.empty());
        if (state != State.PAUSED) {
            return failure;
        }
        return UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                .filter(this::isOwn)
                .findFirst()
                .map(paused -> failure.describedAs(new Failure(
                        paused.statement(),
                        Hint.repeat(paused.remedy()),
                        failure.failure().exitCode(),
                        Refusal.PAUSED)))
                .orElse(failure);
    }

    private boolean isOwn(UnfinishedOperation entry) {
        return records.stream().anyMatch(entry::isSameAs);
    }

    private void updateOwn(Function<UnfinishedOperation, Optional<UnfinishedOperation>> change) {
        update(journal, this::isOwn, change);
    }

    private static void update(
            OperationJournal journal,
            Predicate<UnfinishedOperation> chosen,
            Function<UnfinishedOperation, Optional<UnfinishedOperation>> change) {
        try {
            journal.update(chosen, change);
        } catch (OperatorException e) {
            Tolerated.failure("record the progress in " + journal.file(), e);
        }
    }
}
