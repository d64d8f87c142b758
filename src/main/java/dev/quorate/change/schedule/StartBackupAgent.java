package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.restart.SystemdReload;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.util.List;

/** Starts a backup agent, now and at every boot, and waits until it saves changes. One that fails before is not left to retry. */
public record StartBackupAgent(WriteBackupAgent files, InstallBackupAgent program) implements Step {

    private static final Polling FIRST_SNAPSHOT =
            new Polling(Sleeper.real(), TestSchedule.LIMIT, Duration.ofMillis(500));

    @Override
    public StepLabel label() {
        return new StepLabel("start follower", files.target());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        boolean running = hasStarted()
                && properties().containsAll(List.of("SubState=running", "UnitFileState=enabled"))
                && files.inspect() instanceof StepState.Done
                && program.inspect() instanceof StepState.Done;
        return running
                ? StepState.done()
                : StepState.needed(
                        "not running with these settings",
                        List.of(
                                systemctl("enable").toString(),
                                systemctl("restart").toString()));
    }

    @Override
    public void apply() throws InterruptedException {
        Host host = files.layout().host();
        SystemdReload.on(files.layout().member().node());
        host.run(systemctl("stop")).orThrow();
        host.files().delete(files.layout().started());
        host.run(systemctl("enable")).orThrow();
        host.run(systemctl("start")).orThrow();
        if (!FIRST_SNAPSHOT.until(() -> hasStarted() || hasFailed()) || !hasStarted()) {
            String reason = reason();
            host.run(ShellCommand.changes(
                            "systemctl", "disable", "--now", files.layout().service()))
                    .orThrow();
            throw OperatorException.of(
                    ExitCode.ERROR,
                    reason.replace("this machine", host.name()),
                    "check 'journalctl -u %s' on %s; --upload requires rclone there, and a cluster with authentication requires --login-file"
                            .formatted(files.layout().service(), host.name()));
        }
    }

    private boolean hasStarted() throws InterruptedException {
        return files.layout().host().files().exists(files.layout().started());
    }

    private boolean hasFailed() throws InterruptedException {
        List<String> found = properties();
        return !found.contains("SubState=running")
                || found.stream().anyMatch(line -> line.matches("NRestarts=[1-9]\\d*"));
    }

    private List<String> properties() throws InterruptedException {
        return files.layout()
                .host()
                .run(ShellCommand.reads(
                        "systemctl",
                        "show",
                        "--property=SubState,UnitFileState,NRestarts",
                        files.layout().service()))
                .orThrow()
                .lines();
    }

    private String reason() throws InterruptedException {
        return files.layout()
                .host()
                .run(ShellCommand.reads(
                        "journalctl",
                        "--output=cat",
                        "--lines=12",
                        "--unit",
                        files.layout().service()))
                .text()
                .lines()
                .filter(line -> line.startsWith("Error: "))
                .reduce((_, last) -> last)
                .map(line -> line.substring("Error: ".length()))
                .orElse("the backup agent did not start saving changes");
    }

    private ShellCommand systemctl(String verb) {
        return ShellCommand.changes("systemctl", verb, files.layout().service());
    }
}
