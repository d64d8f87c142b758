package dev.quorate.change.runtime.systemd;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ServiceSpec;
import java.util.List;

/** Removes the unit of a stopped member, so that it no longer starts, not even at boot. */
public record RemoveService(Host host, ServiceSpec service) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("remove service", host.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!host.files().exists(service.file())) {
            return StepState.done(service.file() + " does not exist");
        }
        if (!host.services().status(service.unit()).inactive()) {
            return StopMember.awaited(Change.all(removal()));
        }
        return StepState.needed(service.file() + " exists", removal());
    }

    private List<String> removal() {
        return List.of(disable().toString(), "delete " + service.file(), reload().toString());
    }

    @Override
    public void apply() throws InterruptedException {

        host.run(disable()).orThrow();
        host.files().delete(service.file());
        host.run(reload()).orThrow();
        // Fails if there is no failure to reset.
        host.run(ShellCommand.changes("systemctl", "reset-failed", service.unit()));
    }

    private ShellCommand disable() {
        return ShellCommand.changes("systemctl", "disable", service.unit());
    }

    private static ShellCommand reload() {
        return ShellCommand.changes("systemctl", "daemon-reload");
    }
}
