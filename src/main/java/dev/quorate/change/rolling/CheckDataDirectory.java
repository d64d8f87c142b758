package dev.quorate.change.rolling;

import dev.quorate.change.step.member.MemberOnHost;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/** Stops a plan before its first change if it would restart a member with another data directory than that member uses now. */
public record CheckDataDirectory(MemberSteps member) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check data directory", member.layout().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<StepState.Blocked> refusal = new MemberOnHost(member.layout()).refusalOfRestart();
        return refusal.isPresent() && wouldChange() ? refusal.get() : StepState.done();
    }

    private boolean wouldChange() throws InterruptedException {
        for (Step step : member.settings()) {
            if (!(step.inspect() instanceof StepState.Done)) {
                return true;
            }
        }
        return !(RestartCause.first(member.restartCauses()).inspect() instanceof StepState.Done);
    }
}
