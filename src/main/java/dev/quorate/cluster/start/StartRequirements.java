package dev.quorate.cluster.start;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.HostFact.Kind;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.PortSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tests what etcd needs to start, on the member's host and as the user that runs it. It changes nothing. */
public record StartRequirements(Node node) {

    private static final ShellScript CHECK =
            ShellScript.file("check-start", "check the files that etcd needs").withProcessFunctions();

    /** The others only concern moving the data. */
    private static final Set<StorageProblem.Kind> STOPPING = Set.of(
            StorageProblem.Kind.DANGLING,
            StorageProblem.Kind.UNMOUNTED,
            StorageProblem.Kind.READ_ONLY,
            StorageProblem.Kind.NO_INODES);

    /** No step of a plan removes these, so a plan can be refused for them before its first step. */
    private static final Set<Kind> LASTING =
            Set.of(Kind.MISSING_DISK, Kind.STORAGE, Kind.LOCK, Kind.PORT, Kind.ADDRESS);

    /** @param unchecked what could not be tested, each with the reason */
    public record Result(List<HostFact> obstacles, List<String> unchecked) {

        public Optional<StepState.Blocked> refusal() {
            return refusalFor(obstacles);
        }
    }

    /** @param installed whether its configuration and its certificates are supposed to be on its host */
    public Result check(boolean installed) throws InterruptedException {
        Result found = checkOnce(installed);
        if (found.obstacles().stream().noneMatch(each -> each.kind() == Kind.LOCK || each.kind() == Kind.PORT)) {
            return found;
        }
        // Only readings of the same moment show whether the holder is the member itself.
        try (var _ = ReadScope.unremembered()) {
            return checkOnce(installed);
        }
    }

    /** Reads together what {@link #check} asks about the member's process and files. Returns this. */
    public StartRequirements survey(boolean installed) throws InterruptedException {
        long pid = pid(node.status());
        List<Pending.Work<?>> queries = new ArrayList<>();
        queries.add(() -> testFiles(pid, installed));
        if (pid > 0) {
            queries.add(() -> ConnectionLimit.check(node.host(), pid));
        }
        node.host().survey(queries);
        return this;
    }

    private Result testFiles(long pid, boolean installed) throws InterruptedException {
        return test(pid, node.dataDirectory(), node.logDirectory(), queries(installed));
    }

    private Result checkOnce(boolean installed) throws InterruptedException {
        ServiceStatus before = node.status();
        List<HostFact> obstacles = new ArrayList<>(storage());
        // Permissions say nothing on a disk that is missing or read-only.
        Result files = obstacles.isEmpty() ? testFiles(pid(before), installed) : new Result(List.of(), List.of());
        obstacles.addAll(files.obstacles());
        if (!before.alive()) {
            obstacles.addAll(ports());
            ListenOverlap.in(node.settings()).ifPresent(obstacles::add);
        }
        obstacles.addAll(ProcessLimit.tooLow(node));
        if (obstacles.stream().anyMatch(each -> each.kind() == Kind.LOCK) && pid(node.status()) != pid(before)) {
            obstacles.removeIf(each -> each.kind() == Kind.LOCK); // the member itself was started meanwhile
        }
        Result connections =
                pid(before) > 0 ? ConnectionLimit.check(node.host(), pid(before)) : new Result(List.of(), List.of());
        obstacles.addAll(connections.obstacles());
        return new Result(
                obstacles,
                Stream.concat(files.unchecked().stream(), connections.unchecked().stream())
                        .toList());
    }

    /** The refusal to start a member that is down. Empty if the check fails, because a start that fails does no harm. */
    public Optional<StepState.Blocked> refusal() throws InterruptedException {
        return refusalFor(obstaclesIfKnown(false).stream()
                .filter(each -> LASTING.contains(each.kind()))
                .toList());
    }

    private static Optional<StepState.Blocked> refusalFor(List<HostFact> found) {
        return found.isEmpty() ? Optional.empty() : Optional.of(new StepState.Blocked(whats(found), remedies(found)));
    }

    /** {@code failure} of a start, with the obstacles that explain it. Unchanged if there are none, or if the check fails. */
    public OperatorException explain(OperatorException failure) throws InterruptedException {
        List<HostFact> found = obstaclesIfKnown(true);
        if (found.isEmpty()) {
            return failure;
        }
        Failure plain = failure.failure();
        return failure.describedAs(
                new Failure(plain.what() + "; " + whats(found), remedies(found), plain.exitCode(), plain.refusal()));
    }

    private List<HostFact> obstaclesIfKnown(boolean installed) throws InterruptedException {
        try {
            return check(installed).obstacles();
        } catch (OperatorException _) {
            return List.of();
        }
    }

    private static String whats(List<HostFact> found) {
        return found.stream().map(HostFact::what).collect(Collectors.joining("; "));
    }

    private static String remedies(List<HostFact> found) {
        return found.stream().map(HostFact::remedy).distinct().collect(Collectors.joining("; "));
    }

    private List<HostFact> storage() throws InterruptedException {
        return StorageProblem.of(node).stream()
                .filter(problem -> STOPPING.contains(problem.kind()))
                .map(StorageProblem::fact)
                .toList();
    }

    private static long pid(ServiceStatus status) {
        return status.process().map(ServiceStatus.Running::pid).orElse(0L);
    }

    /** Only the part of {@link #check} about the files with its certificates and keys. */
    public Result ofCertificates() throws InterruptedException {
        return test(0, "", "", certificates());
    }

    /** Only the part of {@link #check} about its program. */
    public Result ofProgram() throws InterruptedException {
        return test(0, "", "", List.of("program", node.program().etcd()));
    }

    /** @param data empty if the data is not to be tested */
    private Result test(long pid, Object data, Object log, List<Object> queries) throws InterruptedException {
        List<Object> arguments = new ArrayList<>(List.of(
                new StartReport(node).owner(), node.runtime().isolation().isIsolated(), pid, data, log));
        arguments.addAll(queries);
        return new StartReport(node).parse(node.output(CHECK.reads(arguments.toArray())));
    }

    /** What the script tests besides the data. */
    private List<Object> queries(boolean installed) throws InterruptedException {
        List<Object> queries = installed ? certificates() : new ArrayList<>();
        queries.addAll(node.runtime().isolation().startQueries(node, installed));
        return queries;
    }

    /** Each key follows its certificate. */
    private List<Object> certificates() throws InterruptedException {
        List<Path> onHost = CertificatesInUse.files(node);
        List<Object> queries = new ArrayList<>();
        for (PortSettings port : List.of(PortSettings.CLIENTS, PortSettings.PEERS)) {
            for (Setting setting : List.of(port.authority(), port.certificate(), port.key())) {
                Optional<Path> file = node.settings().path(setting).filter(onHost::contains);
                if (file.isPresent()) {
                    queries.addAll(query(setting.equals(port.key()) ? "key" : "certificate", file.get()));
                }
            }
        }
        return queries;
    }

    private List<Object> query(String kind, Path file) throws InterruptedException {
        return new UnitCredentials(node.host())
                .source(file)
                .map(source -> UnitCredentials.include(file)
                        ? List.<Object>of("credential", source, kind, source)
                        : List.<Object>of(kind, source))
                .orElse(List.of("hidden", file));
    }

    /** Not the member itself, which systemd or the kubelet may just have started again. */
    private List<HostFact> ports() throws InterruptedException {
        List<URI> urls = node.runtime().isolation().portsOnHost(node, node.listenAddresses());
        if (urls.isEmpty()) {
            return List.of();
        }
        Listeners listeners = Listeners.of(node.host());
        List<URI> taken = urls.stream().filter(listeners::taken).toList();
        Optional<Set<Listeners.Holder>> holders =
                taken.isEmpty() ? Optional.empty() : listeners.holdersBesides(Optional.of(node.service()), taken);
        if (holders.isEmpty()) {
            return List.of();
        }
        long own = pid(node.status());
        if (holders.get().isEmpty() && own == 0) {
            return List.of(HostFact.of("port-taken", taken.getFirst().getPort()));
        }
        return holders.get().stream()
                .filter(holder -> !holder.pid().equals(Long.toString(own)))
                .map(holder -> takenBy(holder, taken.getFirst().getPort()))
                .distinct()
                .toList();
    }

    /** An engine has a process of its own that listens for a container. */
    private static HostFact takenBy(Listeners.Holder holder, int port) {
        String program = holder.name().startsWith("etcd") ? "port-of-etcd" : "port-of-program";
        return HostFact.of(holder.name().matches("docker-proxy|conmon") ? "port-of-container" : program, port, holder);
    }
}
