package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/**
 * A step on the operator's machine that only hosts of one architecture need.
 *
 * @param architecture as etcd's releases name it
 * @param hosts the hosts that may need the step
 */
public record ForArchitecture(String architecture, List<Host> hosts, Step step) implements Step {

    public ForArchitecture {
        hosts = List.copyOf(hosts);
    }

    @Override
    public String title() {
        return step.title();
    }

    @Override
    public String target() {
        return step.target() + " for " + architecture;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        for (Host host : hosts) {
            if (host.facts().releaseArchitecture().equals(architecture)) {
                return step.inspect();
            }
        }
        return StepState.done("no host is " + architecture);
    }

    @Override
    public boolean changes() {
        return step.changes();
    }

    @Override
    public void apply() throws InterruptedException {
        step.apply();
    }
}
