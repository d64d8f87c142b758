package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/**
 * Stops a member before its data is replaced. One that already runs with the new data is left running. This is the last moment at which
 * its process shows where the data really is.
 *
 * @param installed the member with the directories that its host has for it now
 */
record StopOldMember(StagedData data, Node installed, DeletedDatabases deleted) implements GuardedStep {

    @Override
    public StepLabel label() {
        return new StepLabel(member().title(), data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<StagedData.Progress> progress = OnDemandHost.unlessSpared(() -> Optional.of(data.progress()));
        if (progress.isEmpty()) {
            return member().inspect();
        }
        if (progress.get() == StagedData.Progress.REPLACED) {
            return StepState.done("has its new data");
        }
        try (var state = installed.host().ask(member()::inspect)) {
            Optional<StepState.Blocked> elsewhere = OpenFiles.of(installed).refusal();
            return elsewhere.isPresent() ? elsewhere.get() : state.get();
        }
    }

    @Override
    public void apply() throws InterruptedException {
        member().kill();
    }

    private StopMember member() {
        return StopMember.forOutage(data.node(), deleted);
    }
}
