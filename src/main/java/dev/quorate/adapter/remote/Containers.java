package dev.quorate.adapter.remote;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The Docker and Podman containers of a host, by {@link ContainerName#service}. A container is started and stopped through its unit
 * if it has one, and otherwise through its engine. It is never created, changed or removed from here.
 */
public record Containers(Host host) implements Services {

    public static final ShellScript SCRIPT = ShellScript.file("container", "manage a container");

    private static final Duration MAX_JOB_TIME = Duration.ofMinutes(4);

    /** The exit statuses of an etcd that was stopped on purpose. */
    public static final Set<String> STOPPED = Set.of("0", "143");

    private static ContainerName named(String service) {
        return ContainerName.ofService(service).orElseThrow();
    }

    /** The arguments of {@link #SCRIPT} for {@code verb}. */
    public static Object[] arguments(ContainerName container, String verb, Object... more) {
        return Stream.concat(
                        Stream.of(
                                container.engine(),
                                container.name(),
                                container.unit().orElse(""),
                                verb),
                        Stream.of(more))
                .toArray();
    }

    @Override
    public ServiceStatus status(String service) throws InterruptedException {
        Map<String, String> facts =
                ServiceStatus.facts(read(named(service), "status").lines());
        return ServiceStatus.ofProcess(facts).orElseGet(() -> withoutProcess(facts));
    }

    private static ServiceStatus withoutProcess(Map<String, String> facts) {
        String unit = facts.getOrDefault("ActiveState", "inactive");
        boolean restarting = Set.of("restarting", "running").contains(facts.getOrDefault("Status", ""))
                || !(unit.equals("inactive") || unit.equals("failed"));
        boolean crashed = unit.equals("failed") || !STOPPED.contains(facts.getOrDefault("ExitCode", "0"));
        return new ServiceStatus(
                restarting || crashed ? ServiceStatus.State.DEAD : ServiceStatus.State.STOPPED,
                Optional.empty(),
                restarting || facts.containsKey("Joiner"));
    }

    /** Whether a temporary container of {@link #join} is left from an interrupted attempt. */
    public boolean isJoining(ContainerName container) throws InterruptedException {
        return ServiceStatus.facts(read(container, "status").lines()).containsKey("Joiner");
    }

    @Override
    public void start(String service) throws InterruptedException {
        change("start", named(service), "start");
    }

    @Override
    public void stop(String service) throws InterruptedException {
        change("stop", named(service), "stop");
    }

    @Override
    public void restart(String service) throws InterruptedException {
        change("restart", named(service), "restart");
    }

    @Override
    public void kill(String service) throws InterruptedException {
        change("kill", named(service), "signal", "KILL");
    }

    @Override
    public void pause(String service) throws InterruptedException {
        change("pause", named(service), "signal", "STOP");
    }

    @Override
    public void resume(String service) throws InterruptedException {
        change("resume", named(service), "signal", "CONT");
    }

    /** Always empty: the owner of a container decides when a changed definition takes effect. */
    @Override
    public List<Path> changedSinceStart(String service, Path program, List<Path> files) {
        return List.of();
    }

    @Override
    public List<String> logTail(String service, int lines) throws InterruptedException {
        return log(named(service), lines, false).stream().map(PodLogLine::text).toList();
    }

    /** The last lines of its log, or of the journal of its unit if the unit has removed the container. */
    public List<PodLogLine> log(ContainerName container, int lines) throws InterruptedException {
        return log(container, lines, true);
    }

    private List<PodLogLine> log(ContainerName container, int lines, boolean required) throws InterruptedException {
        CommandResult result = host.run(SCRIPT.reads(arguments(container, "log", lines)));
        if (required && !result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot read the log of the container %s on %s: %s"
                            .formatted(container.name(), host.name(), (result.errorText() + result.text()).strip()),
                    "if this user is not allowed to run " + container.engine() + ", add --sudo");
        }
        return PodLogLine.ofTimestamped(result.text());
    }

    /** What the engine prints for a Go template of the container; empty if there is no such container. */
    public Optional<String> inspect(ContainerName container, String template) throws InterruptedException {
        return Optional.of(read(container, "inspect", template)).filter(text -> !text.isBlank());
    }

    /** The directory with etcdctl, as the host sees it; empty unless the container runs. */
    public Optional<Path> programs(ContainerName container) throws InterruptedException {
        return read(container, "programs").lines().map(Path::of).findFirst();
    }

    /** The output of {@code command} in the running container; empty text if it could not be run. */
    public String output(ContainerName container, List<String> command) throws InterruptedException {
        CommandResult result = host.run(SCRIPT.reads(arguments(container, "run", command.toArray())));
        return result.succeeded() ? result.text() : "";
    }

    /** Copies {@code program} out of {@code image}. */
    public void extract(ContainerName container, String image, String program, Path target)
            throws InterruptedException {
        host.run(SCRIPT.changes(arguments(container, "extract", image, program, target))
                        .called("copy " + program + " out of the image of " + container.name())
                        .within(MAX_JOB_TIME))
                .orThrow();
    }

    /**
     * Runs a temporary container until its etcd serves clients, and removes it. If that etcd exits, the output is the end of its log.
     *
     * @param options the arguments of {@code create}, except for the name
     * @param networks the arguments of {@code network connect} for each further network
     */
    public CommandResult join(ContainerName container, List<String> options, List<String> networks, Duration limit)
            throws InterruptedException {
        Object[] words = Stream.concat(Stream.of(String.join("\n", networks)), options.stream())
                .toArray();
        return host.run(SCRIPT.changes(arguments(container, "join", words))
                .called("run a temporary container in place of " + container.name())
                .within(limit));
    }

    private String read(ContainerName container, String verb, Object... more) throws InterruptedException {
        return host.run(SCRIPT.reads(arguments(container, verb, more))
                        .called("inspect the container " + container.name()))
                .orThrow()
                .text();
    }

    private void change(String action, ContainerName container, String verb, Object... more)
            throws InterruptedException {
        host.run(SCRIPT.changes(arguments(container, verb, more))
                        .called(action + " the container " + container.name())
                        .within(MAX_JOB_TIME))
                .orThrow();
    }
}
