package dev.quorate.change.certificate;

import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A change to the certificates that are stored on this machine.
 *
 * @param change what it does, as shown in the plan
 * @param done whether it has been done
 */
public record StoreStep(String title, String target, String change, BooleanSupplier done, Runnable work)
        implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel(title, target);
    }

    @Override
    public StepState inspect() {
        return done.getAsBoolean() ? StepState.done() : StepState.needed("on this machine", List.of(change));
    }

    @Override
    public void apply() {
        work.run();
    }
}
