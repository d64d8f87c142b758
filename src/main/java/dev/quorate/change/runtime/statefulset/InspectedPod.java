package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.remote.ssh.ProgramHost;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The host of a member for a diagnosis or a dry run. It never mounts the volume of a serving member: with SELinux, a second pod relabels
 * the files, and some drivers refuse a second mount. Commands then run in the member's own container if that has the tools, and else not
 * at all. It binds no claim either.
 */
final class InspectedPod implements Host {

    private static final Duration BINDING_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SETTLING_TIME = Duration.ofSeconds(3);

    /** A member that cannot finish its start says so every 5 seconds plus two election timeouts. */
    private static final Duration START_ATTEMPT = Duration.ofSeconds(20);

    private static final ShellScript FIND_ETCD = new ShellScript(
            "search for a shell and its tools",
            "for tool in awk dd df find flock setsid sha256sum stat; do command -v $tool >/dev/null || exit; done; command -v \"$1\"");

    private final PodAccess access;
    private final PodHost helper;
    private final ProgramHost container;
    private final Services services;
    private final boolean sparing;
    private @Nullable Boolean serving;
    private @Nullable Way way;

    /** Why it is unknown whether the member serves. Its volume is then spared, and its files are reported as not inspected. */
    private @Nullable OperatorException doubt;

    /** @param directories where the host has those of a helper pod, if elsewhere */
    private record Way(Supplier<Host> host, Map<Path, Path> directories) {}

    InspectedPod(PodAccess access, PodHost helper, Services services) {
        this(access, helper, services, true);
    }

    /** For a plan that cannot be made without the files of serving members. It mounts their volumes, but binds no claim either. */
    static InspectedPod beforeChange(PodAccess access, PodHost helper, Services services) {
        return new InspectedPod(access, helper, services, false);
    }

    private InspectedPod(PodAccess access, PodHost helper, Services services, boolean sparing) {
        this.sparing = sparing;
        this.access = access;
        this.helper = helper;
        this.services = services;
        this.container = new ProgramHost(
                access.name(), line -> access.shell(access.name(), access.spec().container(), line));
    }

    synchronized boolean isServing() throws InterruptedException {
        if (serving == null) {
            Optional<Boolean> led =
                    access.get().flatMap(MemberPod::process).isPresent() ? helper.hasLeader() : Optional.of(false);
            serving = led.isPresent() ? led.get() : mayServeOthers();
        }
        return serving;
    }

    /** For an etcd that does not answer this machine. Without a probe, a pod that keeps crashing is ready for moments, and one that waits for a quorum always. */
    private boolean mayServeOthers() throws InterruptedException {
        List<String> names = access.definition().pods();
        return !access.await(
                        SETTLING_TIME,
                        () -> !isInReadyMajority(name(), access.get(names).values(), names.size()))
                && !showsUnfinishedStart();
    }

    private boolean showsUnfinishedStart() throws InterruptedException {
        try {
            return RecentErrors.showUnfinishedStart(access.recentLog(START_ATTEMPT));
        } catch (OperatorException e) {
            doubt = OperatorException.of(
                    ExitCode.ERROR,
                    "it is not known whether %s is serving, because it does not respond: %s"
                            .formatted(name(), e.failure().what()),
                    Hint.fix("make sure that '%s' works, or scale the StatefulSet to 0"
                                    .formatted(access.kubectl().line("logs", name())))
                            .thenRepeat());
            return false;
        }
    }

    static boolean isInReadyMajority(String name, Collection<MemberPod> pods, int members) {
        List<String> ready = pods.stream()
                .filter(pod -> pod.isReady() && pod.process().isPresent())
                .map(MemberPod::name)
                .toList();
        return ready.contains(name) && ready.size() >= Quorum.majorityOf(members);
    }

    void close() {
        container.close();
    }

    private synchronized Way way() {
        try {
            if (way == null) {
                way = isServing() ? besideMember() : inHelper();
            }
        } catch (OperatorException e) {
            way = new Way(
                    () -> {
                        throw e;
                    },
                    Map.of());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        return way;
    }

    /** No plan has been shown yet, so nobody could have been warned of a mount that may do harm. */
    private Way besideMember() throws InterruptedException {
        if (doubt != null) {
            throw doubt;
        }
        if (sparing) {
            return inContainer();
        }
        new SelinuxLevel(access, access.definition()).requireSafeMount();
        return new Way(() -> helper, Map.of());
    }

    private Way inHelper() throws InterruptedException {
        helper.startForInspection(BINDING_TIMEOUT);
        return new Way(() -> helper, Map.of());
    }

    private Way inContainer() throws InterruptedException {
        StatefulSetDefinition definition = access.definition();
        CommandResult found = access.run(FIND_ETCD.reads(definition.program()).words());
        String etcd = found.text().strip();
        if (!etcd.matches("/[\\w./-]+")) {
            String obstacle = KubectlProblem.of(found.errorText()) == KubectlProblem.FORBIDDEN
                    ? "you lack the permission to create pods/exec"
                    : "its container offers no shell";
            throw new OperatorException(new Failure(
                    "the volume of a serving member is not mounted for an inspection, and " + obstacle,
                    Hint.repeat("run the command without --dry-run; it shows its plan and asks first"),
                    ExitCode.BAD_CONNECTION,
                    Refusal.VOLUME_IN_USE));
        }
        Path volume = PodConditions.stateMounts(definition, name()).getFirst().path();
        return new Way(
                container::host,
                Map.of(
                        TemporaryPods.VOLUME,
                        volume,
                        HelperPod.PROGRAMS,
                        Path.of(etcd).resolveSibling("")));
    }

    @Override
    public Path locate(Path directory) {
        return way().directories().getOrDefault(directory, directory);
    }

    @Override
    public String name() {
        return access.name();
    }

    @Override
    public CommandResult run(ShellCommand command) throws InterruptedException {
        return way().host().get().run(command);
    }

    @Override
    public int stream(ShellCommand command, CommandOutput output) throws InterruptedException {
        return way().host().get().stream(command, output);
    }

    @Override
    public HostFiles files() {
        return way().host().get().files();
    }

    @Override
    public Services services() {
        return services;
    }

    @Override
    public HostFacts facts() throws InterruptedException {
        return way().host().get().facts();
    }
}
