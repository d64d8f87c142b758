package dev.quorate.change.step.host;

import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;

/**
 * Tries the etcd of a new member as its user, as soon as both exist. fapolicyd lets root run a program that no package has installed, but no other
 * user.
 *
 * @param wrapped creates the user
 */
record TryProgramAsUser(Step wrapped, Node node) implements ForwardingStep {

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = wrapped.inspect();
        if (node.joined() || node.adopted() || !(state instanceof StepState.Done done)) {
            return state;
        }
        StartRequirements.Result result = new StartRequirements(node).ofProgram();
        if (result.refusal().isPresent()) {
            return result.refusal().get();
        }
        List<String> warnings = new ArrayList<>(done.warnings());
        result.unchecked().forEach(what -> warnings.add("not checked: " + what));
        return new StepState.Done(done.found(), warnings, done.differs());
    }
}
