package dev.quorate.change.records;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;

/**
 * Records from which point on an operation keeps other changes from running, or no longer does. The runner records the rest by itself.
 *
 * @param operation takes the place of every entry about the same member
 */
public record RecordOperation(OperationContext cluster, UnfinishedOperation operation) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("record unfinished change", cluster.tools().here().name());
    }

    @Override
    public StepState inspect() {
        boolean exclusive = journal().read().stream()
                .anyMatch(entry -> concerns(entry) && entry.progress().exclusive());
        return exclusive == operation.progress().exclusive() ? StepState.done() : StepState.needed("not recorded yet");
    }

    @Override
    public void apply() {
        UnfinishedOperation entry = journal()
                .find(operation)
                .map(begun ->
                        operation.in(begun.progress().state(), begun.progress().by()))
                .orElse(operation);
        journal().put(entry);
        journal().remove(other -> concerns(other) && !other.isSameAs(operation));
    }

    private boolean concerns(UnfinishedOperation entry) {
        return operation.member().isEmpty()
                ? entry.isSameAs(operation)
                : entry.member().equals(operation.member());
    }

    private OperationJournal journal() {
        return new OperationJournal(cluster.clusterDirectory());
    }
}
