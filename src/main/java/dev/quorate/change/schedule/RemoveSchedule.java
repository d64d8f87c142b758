package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.cluster.restart.SystemdReload;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Removes the snapshot schedule and the backup agent of a host, with their logins. The backups stay. */
public record RemoveSchedule(ScheduleLayout layout) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("remove snapshot schedule", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> changes = Stream.concat(present().stream(), agent().present().stream())
                .map(path -> "delete " + path)
                .toList();
        return changes.isEmpty() ? StepState.done("none") : StepState.needed("currently installed", changes);
    }

    @Override
    public void apply() throws InterruptedException {
        Host host = layout.host();
        if (!agent().present().isEmpty()) {
            agent().apply();
        }
        if (present().contains(layout.timerFile())) {
            host.run(ShellCommand.changes("systemctl", "disable", "--no-reload", "--now", layout.timer()))
                    .orThrow();
        }
        // Both fail if the service is not loaded.
        host.run(ShellCommand.changes("systemctl", "stop", layout.service()));
        host.run(ShellCommand.changes("systemctl", "reset-failed", layout.service()));
        for (Path path : present()) {
            host.files().delete(path);
        }
        SystemdReload.on(layout.member().node());
    }

    private RemoveBackupAgent agent() {
        return new RemoveBackupAgent(new BackupAgentLayout(layout.member()));
    }

    private Set<Path> present() throws InterruptedException {
        return layout.host()
                .files()
                .stats(List.of(layout.timerFile(), layout.serviceFile(), layout.configuration(), layout.state()))
                .keySet();
    }
}
