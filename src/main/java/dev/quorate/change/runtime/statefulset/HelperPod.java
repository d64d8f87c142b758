package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.job.JobScope;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A running temporary pod with a shell and with the volumes of a member. It exits by itself if the console is killed. */
final class HelperPod {

    /** The directory with the programs of the member's image. */
    static final Path PROGRAMS = TemporaryPods.WORK.resolve("programs");

    /** The pod exits if {@link #keepAlive} was not called for this long, or at the latest after twice the time. */
    static final Duration LEASE = Duration.ofSeconds(60);

    /** A node may have to pull the image and to attach the volume. */
    static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    /** A node that is up accepts a pod at once. */
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(20);

    private static final ShellScript MAIN = ShellScript.file("helper-pod", "wait for commands");
    private static final ShellScript FIND_PROGRAMS =
            ShellScript.file("find-image-programs", "find the programs of etcd's image");
    private static final Path ALIVE = TemporaryPods.WORK.resolve("alive");

    private final PodAccess access;
    private final String name;
    private final TemporaryPods manifests;
    private volatile Optional<String> node = Optional.empty();

    /** The name is known before the pod exists, so that {@link #delete} works whenever {@link #start} is interrupted. */
    HelperPod(PodAccess access, TemporaryPods manifests) {
        this.manifests = manifests;
        this.access = access;
        this.name = access.name() + "-quorate-" + UUID.randomUUID().toString().substring(0, 6);
    }

    /** The kubectl that runs {@code line} in its shell. */
    ProcessBuilder exec(String line) {
        return new ProcessBuilder(JobScope.commandLine(access.kubectl().words(arguments(line))));
    }

    private List<String> arguments(String line) {
        return List.of("exec", "--stdin", name, "--container=" + TemporaryPods.SHELL, "--", "sh", "-c", line);
    }

    Optional<String> node() {
        return node;
    }

    /**
     * Creates the pod and waits until it runs.
     *
     * @return the user of etcd, if the shell has another one and must be started again as that user
     */
    Optional<TemporaryPods.User> start(Optional<TemporaryPods.User> user) throws InterruptedException {
        requireSharedClaims();
        access.create(name, manifests.helper(name, console(), MAIN.reads(ALIVE, LEASE.toSeconds()), user));
        deleteAbandoned();
        if (!access.await(NODE_TIMEOUT, () -> !poll().waitsForNode())) {
            throw access.failure(name, "was not accepted by a node within %d s".formatted(NODE_TIMEOUT.toSeconds()));
        }
        if (!access.await(START_TIMEOUT, () -> poll().runsAllContainers())) {
            throw access.failure(name, "did not start within %d s".formatted(START_TIMEOUT.toSeconds()));
        }
        List<String> other = access.kubectl()
                .require(
                        "run a command in the temporary pod " + name,
                        arguments(FIND_PROGRAMS.reads(PROGRAMS).line()),
                        new byte[0],
                        Kubectl.TIMEOUT)
                .text()
                .lines()
                .toList();
        return other.size() < 2
                ? Optional.empty()
                : Optional.of(
                        new TemporaryPods.User(Long.parseLong(other.getFirst()), Long.parseLong(other.getLast())));
    }

    private void requireSharedClaims() {
        for (StatefulSetDefinition.ClaimMount mount :
                PodConditions.stateMounts(manifests.definition(), access.name())) {
            boolean exclusive = manifests.definition().json().get("spec").get("volumeClaimTemplates").items().stream()
                    .filter(template -> template.get("metadata").text("name").equals(mount.volume()))
                    .anyMatch(template ->
                            template.get("spec").get("accessModes").texts().contains("ReadWriteOncePod"));
            if (exclusive) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the claim %s is ReadWriteOncePod, so no temporary pod can mount it".formatted(mount.claim()),
                        "use claims with the access mode ReadWriteOnce");
            }
        }
    }

    /** @throws OperatorException if the pod will never run */
    private MemberPod poll() throws InterruptedException {
        Optional<MemberPod> found = access.get(name);
        if (found.isEmpty()
                || found.get().hasFinished()
                || found.get().startFailure().or(found.get()::exitReason).isPresent()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot run a temporary pod with the image %s for %s: %s"
                            .formatted(
                                    manifests.helperImage(),
                                    access.name(),
                                    found.map(MemberPod::waitingReason).orElse("it was deleted")),
                    "choose an image with sh and the tools of busybox that this Kubernetes can run: repeat 'cluster adopt' with --force and --helper-image IMAGE");
        }
        node = found.get().node();
        return found.get();
    }

    /** Deletes the helper pods of this member whose consoles have exited. */
    private void deleteAbandoned() throws InterruptedException {
        for (PlainValue json :
                access.kubectl().list("pods", "--selector=" + TemporaryPods.LABEL + "=" + access.name())) {
            MemberPod other = access.pod(json);
            String console = other.metadata().get("annotations").text(TemporaryPods.CONSOLE);
            if (!console.isEmpty() && !other.name().equals(name) && (other.hasFinished() || hasExited(console))) {
                delete(other.name());
            }
        }
    }

    private static String console() {
        return machine() + ProcessHandle.current().pid();
    }

    /** Process IDs can be compared only within one PID namespace of one boot. */
    private static String machine() {
        try {
            String identity = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
            return Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).substring(0, 16) + "/";
        } catch (IOException _) {
            return UUID.randomUUID() + "/";
        }
    }

    private static boolean hasExited(String console) {
        Matcher process =
                Pattern.compile(Pattern.quote(machine()) + "(\\d{1,18})").matcher(console);
        return process.matches()
                && ProcessHandle.of(Long.parseLong(process.group(1))).isEmpty();
    }

    /** Returns false if the pod has exited or was deleted. */
    boolean keepAlive() throws InterruptedException {
        return access.kubectl()
                        .run(arguments(": >" + ALIVE), new byte[0], Kubectl.TIMEOUT)
                        .succeeded()
                || access.get(name).filter(MemberPod::runsAllContainers).isPresent();
    }

    void delete() throws InterruptedException {

        delete(name);
    }

    /** Nothing takes the name of a helper pod, so there is no reason to wait for the kubelet. */
    private void delete(String pod) throws InterruptedException {
        access.delete(pod, "--force", "--grace-period=0");
    }
}
