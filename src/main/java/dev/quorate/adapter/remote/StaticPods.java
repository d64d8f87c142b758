package dev.quorate.adapter.remote;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The static pods of a Kubernetes node. A pod is named by the file of its manifest, such as {@code etcd.yaml}, and is stopped by
 * moving that file out of the kubelet's directory.
 *
 * <p>The kubelet restarts a pod as soon as its manifest changes. So an edit waits outside of the directory until the pod is started
 * or restarted from here, as the edit of a unit does.
 */
public record StaticPods(Host host) implements Services {
    public static final Path DIRECTORY = Path.of("/etc/kubernetes/manifests");
    public static final String SUFFIX = ".yaml";
    public static final ShellScript SCRIPT =
            ShellScript.file("static-pod", "manage a static pod").withProcessFunctions();

    private static final Duration MAX_JOB_TIME = Duration.ofMinutes(7);

    /**
     * Where the manifest of a pod is.
     *
     * @param current in the kubelet's directory, or where it was moved to
     * @param next where an edited copy waits for the next start; it need not exist
     * @param twins other files in the kubelet's directory that define the same pod
     */
    public record ManifestFiles(Path current, Path next, List<Path> twins) {}

    /** Where the manifest of a pod is while it is stopped. */
    public static Path stoppedManifest(String pod) {
        return DIRECTORY.resolveSibling(pod + ".stopped");
    }

    /** Empty if the manifest is nowhere to be found. */
    public Optional<ManifestFiles> files(String pod) throws InterruptedException {
        List<Path> paths =
                read(pod, "files").filter(line -> !line.isEmpty()).map(Path::of).toList();
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of(new ManifestFiles(paths.get(0), paths.get(1), paths.subList(2, paths.size())));
    }

    /** The root of the pod's file system as the host sees it; empty unless the pod runs. */
    public Optional<Path> root(String pod) throws InterruptedException {
        return read(pod, "root").map(Path::of).findFirst();
    }

    /** Copies {@code program} out of the pod, or out of its {@code image} if it does not run. */
    public CommandResult extract(String pod, String image, Path program, Path target) throws InterruptedException {
        return host.run(SCRIPT.changes(pod, "extract", image, program, target)
                .called("copy " + program.getFileName() + " out of its image")
                .within(MAX_JOB_TIME));
    }

    /** A pod with a manifest and no process has died: the kubelet will start it again. */
    @Override
    public ServiceStatus status(String pod) throws InterruptedException {
        Map<String, String> facts = ServiceStatus.facts(read(pod, "status"));
        return ServiceStatus.ofProcess(facts)
                .orElseGet(() -> facts.containsKey("Placed")
                        ? new ServiceStatus(ServiceStatus.State.DEAD, Optional.empty(), true)
                        : ServiceStatus.stopped());
    }

    @Override
    public void start(String pod) throws InterruptedException {
        change("start", pod, "start", ExpiredKubelet.restartArgument(host));
    }

    @Override
    public void stop(String pod) throws InterruptedException {
        change("stop", pod, "stop");
    }

    /** The manifest stays in the directory, so the pod comes back even if the console ends meanwhile. */
    @Override
    public void restart(String pod) throws InterruptedException {
        change("restart", pod, "restart", ExpiredKubelet.restartArgument(host));
    }

    @Override
    public void kill(String pod) throws InterruptedException {
        change("kill", pod, "signal", "KILL");
    }

    @Override
    public void pause(String pod) throws InterruptedException {
        change("pause", pod, "signal", "STOP");
    }

    @Override
    public void resume(String pod) throws InterruptedException {
        change("resume", pod, "signal", "CONT");
    }

    /** The kubelet sees to the image and the manifest, which counts only while an edit waits. */
    @Override
    public List<Path> changedSinceStart(String pod, Path program, List<Path> files) throws InterruptedException {

        Object[] others =
                files.stream().filter(file -> !file.startsWith(DIRECTORY)).toArray();
        return read(pod, "changed", others).map(Path::of).toList();
    }

    @Override
    public List<String> logTail(String pod, int lines) throws InterruptedException {
        return log(pod, lines).stream().map(PodLogLine::text).toList();
    }

    /** The last lines of its log. The kubelet keeps those of one or two runs, and deletes them some time after a pod is stopped. */
    public List<PodLogLine> log(String pod, int lines) throws InterruptedException {
        return PodLogLine.all(read(pod, "log", lines).toList());
    }

    private Stream<String> read(String pod, String verb, Object... arguments) throws InterruptedException {
        Object[] words =
                Stream.concat(Stream.of(pod, verb), Stream.of(arguments)).toArray();
        return host.run(SCRIPT.reads(words).called("inspect the pod of " + pod))
                .orThrow()
                .text()
                .lines();
    }

    private void change(String verb, String pod, Object... arguments) throws InterruptedException {
        Object[] words = Stream.concat(Stream.of(pod), Stream.of(arguments)).toArray();
        CommandResult result = host.run(
                SCRIPT.changes(words).called(verb + " the pod of " + pod).within(MAX_JOB_TIME));
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot %s the pod of %s on %s: %s"
                            .formatted(
                                    verb, pod, host.name(), result.errorText().strip()),
                    "check the kubelet's journal: host logs --hosts %s --unit kubelet".formatted(host.name()));
        }
    }
}
