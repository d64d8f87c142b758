package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * systemd units. Starting does not wait until a unit of {@code Type=notify} is ready: an etcd member is ready only when there
 * is a quorum.
 */
record SystemdServices(SshHost host) implements Services {

    private static final Duration MAX_JOB_TIME = Duration.ofMinutes(3);

    /** systemd keeps counting restarts for as long as a unit runs. After this time they say nothing about its process. */
    private static final Duration SETTLED = Duration.ofMinutes(1);

    private static final ShellScript INSPECT =
            ShellScript.file("show-service", "query systemd about a unit").withProcessFunctions();

    private static final ShellScript START = ShellScript.file("control-service", "start a unit");

    private static final ShellScript RESTART = new ShellScript("restart a unit", START.text());

    private static final ShellScript STOP = new ShellScript("stop a unit", START.text());
    private static final ShellScript KILL_AND_STOP = new ShellScript(
            "kill and stop a unit", "systemctl kill --signal=KILL -- \"$2\" 2>/dev/null\n" + START.text());
    private static final ShellScript LOG = ShellScript.file("unit-log", "read the log of a unit");
    private static final ShellScript CHANGED =
            ShellScript.file("changed-since-start", "compare the process with its files");

    @Override
    public ServiceStatus status(String service) throws InterruptedException {
        Map<String, String> facts = inspect(service);
        return ServiceStatus.ofProcess(facts).orElseGet(() -> withoutProcess(facts));
    }

    private Map<String, String> inspect(String service) throws InterruptedException {
        return ServiceStatus.facts(
                host.run(INSPECT.reads(service)).orThrow().text().lines());
    }

    private static ServiceStatus withoutProcess(Map<String, String> facts) {
        String active = facts.getOrDefault("ActiveState", "inactive");
        boolean ended =
                active.equals("failed") || facts.getOrDefault("SubState", "").contains("auto-restart");
        // systemd has not noticed yet that the process is gone.
        boolean vanished = !facts.getOrDefault("MainPID", "0").equals("0") && !active.equals("deactivating");
        boolean queued = facts.getOrDefault("Job", "").matches("[1-9].*");
        boolean pending = queued || !(active.equals("inactive") || active.equals("failed"));
        return new ServiceStatus(ended || vanished ? State.DEAD : State.STOPPED, Optional.empty(), pending);
    }

    @Override
    public void start(String service) throws InterruptedException {
        succeeded("start", service, host.run(START.changes("start", service).within(MAX_JOB_TIME)));
    }

    @Override
    public void stop(String service) throws InterruptedException {
        stop(STOP, service);
    }

    @Override
    public void killAndStop(String service) throws InterruptedException {
        stop(KILL_AND_STOP, service);
    }

    private void stop(ShellScript script, String service) throws InterruptedException {
        CommandResult result = host.run(script.changes("stop", service).within(MAX_JOB_TIME));
        if (!result.errorText().contains("not loaded")) {
            succeeded("stop", service, result);
        }
    }

    @Override
    public void restart(String service) throws InterruptedException {
        ShellCommand restart = RESTART.changes("restart", service).within(MAX_JOB_TIME);
        succeeded("restart", service, host.run(restart));
    }

    @Override
    public void kill(String service) throws InterruptedException {
        signal("kill", "KILL", service);
    }

    @Override
    public void pause(String service) throws InterruptedException {
        signal("pause", "STOP", service);
    }

    @Override
    public void resume(String service) throws InterruptedException {
        signal("resume", "CONT", service);
    }

    private void signal(String verb, String signal, String service) throws InterruptedException {
        succeeded(
                verb,
                service,
                host.run(ShellCommand.changes("systemctl", "kill", "--signal=" + signal, "--", service)));
    }

    @Override
    public List<Path> changedSinceStart(String service, Path program, List<Path> files) throws InterruptedException {
        List<Object> words = new ArrayList<>(List.of(service, program));
        words.addAll(files);
        return host.run(CHANGED.reads(words.toArray()))
                .orThrow()
                .text()
                .lines()
                .map(Path::of)
                .toList();
    }

    @Override
    public Optional<ProcessExit> lastExit(String service) throws InterruptedException {
        return exit(inspect(service));
    }

    /** {@code ExecMainCode} is the {@code si_code} of {@code waitid(2)}. */
    static Optional<ProcessExit> exit(Map<String, String> facts) {
        int code = Integer.parseInt(facts.getOrDefault("ExecMainStatus", "0"));
        int restarts = Integer.parseInt(facts.getOrDefault("NRestarts", "0"));
        ProcessExit.Kind kind = switch (facts.getOrDefault("Result", "success")) {
            case "oom-kill" -> ProcessExit.Kind.OUT_OF_MEMORY;
            case "timeout" -> ProcessExit.Kind.START_TIMEOUT;
            case "exit-code", "signal", "core-dump", "start-limit-hit" -> {
                boolean exited = facts.getOrDefault("ExecMainCode", "1").equals("1");
                yield code == 0 ? ProcessExit.Kind.UNKNOWN : exited ? ProcessExit.Kind.STATUS : ProcessExit.Kind.SIGNAL;
            }
            default -> ProcessExit.Kind.UNKNOWN;
        };
        // A start can fail before there is a main process, for example if the user does not exist.
        boolean waiting = facts.getOrDefault("SubState", "").startsWith("auto-restart");
        boolean settled = "running".equals(facts.get("SubState"))
                && Long.parseLong(facts.getOrDefault("Age", "0").strip()) >= SETTLED.toSeconds();
        return kind == ProcessExit.Kind.UNKNOWN && (restarts == 0 || settled) && !waiting
                ? Optional.empty()
                : Optional.of(new ProcessExit(kind, code, restarts, "activating".equals(facts.get("ActiveState"))));
    }

    @Override
    public Map<String, Long> limits(String service) throws InterruptedException {
        return show(service, "LimitNOFILE,LimitFSIZE,LimitAS,LimitDATA,LimitNPROC,TasksMax,MemoryMax")
                .entrySet()
                .stream()
                .filter(limit -> limit.getValue().matches("\\d{1,18}"))
                .collect(Collectors.toMap(Map.Entry::getKey, limit -> Long.parseLong(limit.getValue())));
    }

    private Map<String, String> show(String service, String properties) throws InterruptedException {
        return ServiceStatus.facts(host.run(ShellCommand.reads("systemctl", "show", "-p", properties, "--", service))
                .orThrow()
                .text()
                .lines());
    }

    @Override
    public List<String> logTail(String service, int lines) throws InterruptedException {
        return host.run(LOG.reads(service, lines)).orThrow().lines();
    }

    private void succeeded(String verb, String service, CommandResult result) {
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot %s %s on %s: %s"
                            .formatted(
                                    verb,
                                    service,
                                    host.name(),
                                    result.errorText().strip()),
                    "check the journal: host logs --hosts %s --unit %s".formatted(host.name(), service));
        }
    }
}
