package dev.quorate.adapter.remote;

import dev.quorate.base.failure.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The services of a host: processes that outlive the console. They are systemd units, {@link StaticPods} or {@link Containers}; on the
 * local machine our own supervisor runs them.
 */
public interface Services {

    ServiceStatus status(String service) throws InterruptedException;

    /**
     * Starts the service and returns as soon as its process runs, without waiting until it serves requests. It may have
     * died again by then: see {@link #status}. Does nothing if it already runs.
     */
    void start(String service) throws InterruptedException;

    /** Asks the service to end, then kills it if it does not. Returns when it has ended. Cancels a pending start. */
    void stop(String service) throws InterruptedException;

    /**
     * Stops the service as {@link #stop} does and starts it again. systemd does both in one command, so that the service does
     * not stay stopped if the console ends in between. Returns as soon as the process runs.
     */
    default void restart(String service) throws InterruptedException {
        stop(service);
        start(service);
    }

    /** Why the service could not be started again if it were stopped now. {@link #stop} and {@link #restart} check this themselves. */
    default Optional<Failure> refusalOfStop(String service) throws InterruptedException {
        return Optional.empty();
    }

    /** Kills the service without a chance to shut down, like a crash. */
    void kill(String service) throws InterruptedException;

    /** Kills the service, and keeps it from starting again. systemd does both in one command. */
    default void killAndStop(String service) throws InterruptedException {
        kill(service);
        stop(service);
    }

    /** Suspends the service: its process exists but does not respond. */
    void pause(String service) throws InterruptedException;

    /** Continues the service after {@link #pause}. */
    void resume(String service) throws InterruptedException;

    /**
     * The files that changed since the service started: {@code program} if the process runs a different one, each changed
     * file of {@code files}, and changed systemd drop-ins of the unit. Empty if the service does not run.
     */
    List<Path> changedSinceStart(String service, Path program, List<Path> files) throws InterruptedException;

    /** The last lines of its log. */
    List<String> logTail(String service, int lines) throws InterruptedException;

    /** Empty if no process of the service has failed since a person started it, or if that is not recorded. */
    default Optional<ProcessExit> lastExit(String service) throws InterruptedException {
        return Optional.empty();
    }

    /** The limits that its next process gets, by their names in systemd, such as {@code LimitNOFILE}. Unlimited ones are omitted. */
    default Map<String, Long> limits(String service) throws InterruptedException {
        return Map.of();
    }
}
