package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.restart.SystemdReload;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Removes the backup agent of a host, with its program and its logins. The backup stays. */
public record RemoveBackupAgent(BackupAgentLayout layout) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("remove follower", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> changes = present().stream().map(path -> "delete " + path).toList();
        return changes.isEmpty() ? StepState.done("none") : StepState.needed("currently installed", changes);
    }

    @Override
    public void apply() throws InterruptedException {
        Host host = layout.host();
        Set<Path> present = present();
        if (present.contains(layout.serviceFile())) {
            host.run(ShellCommand.changes("systemctl", "disable", "--no-reload", "--now", layout.service()))
                    .orThrow();
        }
        for (Path path : present) {
            host.files().delete(path);
        }
        SystemdReload.on(layout.member().node());
    }

    Set<Path> present() throws InterruptedException {
        return layout.host()
                .files()
                .stats(List.of(layout.serviceFile(), layout.configuration(), layout.state(), layout.program()))
                .keySet();
    }
}
