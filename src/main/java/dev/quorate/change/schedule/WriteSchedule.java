package dev.quorate.change.schedule;

import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Writes the script, the settings and the units of a snapshot schedule, and deletes logins that it no longer has. */
public record WriteSchedule(ScheduleLayout layout, SnapshotSchedule schedule) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("write snapshot schedule", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return files().state(layout.settings());
    }

    /** Deletes the last result first: it says nothing about the new settings, so {@link TestSchedule} must run again. */
    @Override
    public void apply() throws InterruptedException {
        layout.host().files().delete(layout.result());
        files().write();
    }

    private ServiceFiles files() {
        return new ServiceFiles(
                layout.host().files(),
                layout.configuration(),
                schedule.files(layout),
                List.of(layout.login(), layout.rcloneConfiguration()));
    }
}
