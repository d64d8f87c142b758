package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.restart.SystemdReload;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the service of a schedule once, so that wrong settings show now and not when a snapshot is needed. */
public record TestSchedule(WriteSchedule files) implements Step {

    /** The time that one run may take. */
    static final Duration LIMIT = Duration.ofHours(2);

    @Override
    public StepLabel label() {
        return new StepLabel("save first snapshot", files.target());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        boolean tested = status().filter(status -> status.succeeded() && status.count() > 0)
                        .isPresent()
                && files.inspect() instanceof StepState.Done;
        return tested ? StepState.done() : StepState.needed("to test the settings", List.of(start().toString()));
    }

    @Override
    public void apply() throws InterruptedException {
        Host host = files.layout().host();
        SystemdReload.on(files.layout().member().node());
        CommandResult run = host.run(start());
        if (!run.succeeded()) {
            String reason = status().filter(status -> !status.succeeded())
                    .map(ScheduleStatus::result)
                    .filter(result -> !result.isEmpty())
                    .orElse(run.errorText().strip());
            throw OperatorException.of(
                    ExitCode.ERROR,
                    reason,
                    "check 'journalctl -u " + files.layout().service()
                            + "' on the host; if authentication is enabled, add --login-file");
        }
    }

    private Optional<ScheduleStatus> status() throws InterruptedException {
        return ScheduleStatus.of(files.layout().member());
    }

    private ShellCommand start() {
        return ShellCommand.changes("systemctl", "start", files.layout().service())
                .within(LIMIT);
    }
}
