package dev.quorate.recover.plan;

import dev.quorate.plan.Step;
import dev.quorate.plan.StepState;
import dev.quorate.provision.node.Node;
import dev.quorate.provision.step.member.StopMember;

/** Stops a member before its data is replaced. One that already runs with the new data is left running. */
record StopOldMember(Node node, String mark) implements Step {

    @Override
    public String title() {
        return member().title();
    }

    @Override
    public String target() {
        return node.name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return StagedData.of(node, mark).progress() == StagedData.Progress.REPLACED
                ? StepState.done("has its new data")
                : member().inspect();
    }

    @Override
    public void apply() throws InterruptedException {
        // A leader that is asked to stop waits 7 s for a successor, and there is none. All that it acknowledged is in
        // its log.
        node.host().services().kill(node.service());
        member().apply();
    }

    private StopMember member() {
        return new StopMember(node);
    }
}
