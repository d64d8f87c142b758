package dev.quorate.adapter.remote;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Judges a stop or a signal by the state of the service afterwards, not by the exit status of the tool. For example, on some kernels
 * {@code systemctl kill} fails with "Failed to send signal SIGKILL to auxiliary processes" although the process is dead.
 */
public record InspectedServices(Services services, Sleeper pause) implements Services {

    /** A signal takes effect a moment after it was sent. */
    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(3);

    @FunctionalInterface
    private interface Request {
        void send(String service) throws InterruptedException;
    }

    @Override
    public void stop(String service) throws InterruptedException {
        judge(services::stop, service, ServiceStatus::inactive);
    }

    /** A process that has taken the place of the killed one does not count. */
    @Override
    public void kill(String service) throws InterruptedException {
        Optional<Long> before = pid(status(service));
        judge(services::kill, service, after -> !after.alive() || !pid(after).equals(before));
    }

    /** A kill fails if the process has just exited, so the stop decides. */
    @Override
    public void killAndStop(String service) throws InterruptedException {
        try {
            services.killAndStop(service);
        } catch (OperatorException e) {
            Tolerated.failure("kill and stop " + service, e);
            stop(service);
        }
    }

    private static Optional<Long> pid(ServiceStatus status) {
        return status.process().map(ServiceStatus.Running::pid);
    }

    @Override
    public void pause(String service) throws InterruptedException {
        judge(services::pause, service, after -> after.state() == ServiceStatus.State.PAUSED);
    }

    @Override
    public void resume(String service) throws InterruptedException {
        judge(services::resume, service, after -> after.state() == ServiceStatus.State.RUNNING);
    }

    private void judge(Request request, String service, Predicate<ServiceStatus> wanted) throws InterruptedException {
        try {
            request.send(service);
        } catch (OperatorException e) {
            if (!becomes(service, wanted)) {
                throw e;
            }
        }
    }

    private boolean becomes(String service, Predicate<ServiceStatus> wanted) throws InterruptedException {
        try {
            return new Polling(pause, SIGNAL_TIMEOUT, Duration.ofMillis(200)).until(() -> wanted.test(status(service)));
        } catch (OperatorException _) {
            return false; // the first failure is the one to report
        }
    }

    @Override
    public ServiceStatus status(String service) throws InterruptedException {
        return services.status(service);
    }

    @Override
    public void start(String service) throws InterruptedException {
        services.start(service);
    }

    @Override
    public void restart(String service) throws InterruptedException {
        services.restart(service);
    }

    @Override
    public List<Path> changedSinceStart(String service, Path program, List<Path> files) throws InterruptedException {
        return services.changedSinceStart(service, program, files);
    }

    @Override
    public Optional<ProcessExit> lastExit(String service) throws InterruptedException {
        return services.lastExit(service);
    }

    @Override
    public Map<String, Long> limits(String service) throws InterruptedException {
        return services.limits(service);
    }

    @Override
    public List<String> logTail(String service, int lines) throws InterruptedException {
        return services.logTail(service, lines);
    }
}
