package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.cluster.restart.SystemdReload;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Starts the timer of a schedule, now and at every boot. */
public record StartTimer(ScheduleLayout layout) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("start timer", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        boolean active = ScheduleStatus.of(layout.member())
                .filter(ScheduleStatus::active)
                .isPresent();
        return active ? StepState.done() : StepState.needed("not active", List.of(enable().toString()));
    }

    @Override
    public void apply() throws InterruptedException {
        SystemdReload.on(layout.member().node());
        layout.host().run(enable()).orThrow();
    }

    private ShellCommand enable() {
        return ShellCommand.changes("systemctl", "enable", "--now", layout.timer());
    }
}
