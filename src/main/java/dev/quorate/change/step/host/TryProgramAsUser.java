package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;

/**
 * Tries the etcd of a new member as its user, as soon as both exist. fapolicyd lets root run a program that no package has installed, but no other
 * user.
 *
 * @param wrapped creates the user
 */
record TryProgramAsUser(Step wrapped, Node node, String user) implements ForwardingStep {

    private static final ShellScript RUN = ShellScript.file("run-as-user", "run etcd as its user");

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = wrapped.inspect();
        if (node.joined() || node.adopted() || !(state instanceof StepState.Done)) {
            return state;
        }
        Path etcd = node.program().etcd();
        String error = node.output(RUN.reads(user, etcd)).strip();
        if (error.isEmpty()) {
            return state;
        }
        return StepState.blocked(
                "the user %s cannot run %s: %s".formatted(user, etcd, error),
                "check the permissions of that file; if the host runs fapolicyd, run there: fapolicyd-cli --file add %s && fapolicyd-cli --update"
                        .formatted(etcd));
    }
}
