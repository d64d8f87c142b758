package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.StartObstacle.Kind;
import dev.quorate.model.nodeconfig.Setting;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tests what etcd needs to start, on the member's host and as the user that runs it. It changes nothing. */
public record StartRequirements(Node node) {

    private static final ShellScript CHECK = ShellScript.file("check-start", "check the files that etcd needs");

    /** The others only concern moving the data. */
    private static final Set<StorageProblem.Kind> STOPPING = Set.of(
            StorageProblem.Kind.DANGLING,
            StorageProblem.Kind.UNMOUNTED,
            StorageProblem.Kind.READ_ONLY,
            StorageProblem.Kind.NO_INODES);

    /** @param files the certificates and keys that it must be able to read */
    public List<StartObstacle> obstacles(List<Path> files) throws InterruptedException {
        ServiceStatus before = node.status();
        List<StartObstacle> obstacles = new ArrayList<>(storage());
        if (obstacles.isEmpty()) { // permissions say nothing on a disk that is missing or read-only
            obstacles.addAll(files(before, files));
        }
        if (!before.alive() && !node.runtime().isIsolated()) {
            obstacles.addAll(ports());
        }
        if (obstacles.stream().anyMatch(each -> each.kind() == Kind.LOCK) && pid(node.status()) != pid(before)) {
            obstacles.removeIf(each -> each.kind() == Kind.LOCK); // the member itself was started meanwhile
        }
        return obstacles;
    }

    /** {@code failure} of a start, with the obstacles that explain it. Unchanged if there are none, or if the check fails. */
    public OperatorException explain(OperatorException failure) throws InterruptedException {
        List<StartObstacle> found;
        try {
            found = obstacles(List.of());
        } catch (OperatorException _) {
            return failure;
        }
        if (found.isEmpty()) {
            return failure;
        }
        Failure plain = failure.failure();
        return failure.describedAs(new Failure(
                plain.what() + found.stream().map(each -> "; " + each.what()).collect(Collectors.joining()),
                found.stream().map(StartObstacle::remedy).distinct().collect(Collectors.joining("; ")),
                plain.exitCode(),
                plain.refusal()));
    }

    private List<StartObstacle> storage() throws InterruptedException {
        return StorageProblem.of(node).stream()
                .filter(problem -> STOPPING.contains(problem.kind()))
                .map(problem -> new StartObstacle(Kind.STORAGE, problem.what(), problem.remedy()))
                .toList();
    }

    private static long pid(ServiceStatus status) {
        return status.process().map(ServiceStatus.Running::pid).orElse(0L);
    }

    private List<StartObstacle> files(ServiceStatus status, List<Path> files) throws InterruptedException {
        Object[] arguments = Stream.concat(
                        Stream.of(
                                owner(),
                                node.runtime().isIsolated(),
                                pid(status),
                                node.dataDirectory(),
                                node.logDirectory()),
                        files.stream())
                .toArray();
        Map<String, List<String>> found = node.host()
                .run(CHECK.reads(arguments))
                .orThrow()
                .text()
                .lines()
                .distinct()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.groupingBy(
                        words -> words[0],
                        LinkedHashMap::new,
                        Collectors.mapping(words -> words[1], Collectors.toList())));
        List<StartObstacle> obstacles =
                new ArrayList<>(ownership(found.containsKey("top"), found.containsKey("owner")));
        found.forEach((problem, details) ->
                details.forEach(detail -> obstacle(problem, detail).ifPresent(obstacles::add)));
        return obstacles;
    }

    private Optional<StartObstacle> obstacle(String problem, String detail) {
        String user = "the user that runs etcd";
        return Optional.ofNullable(
                switch (problem) {
                    case "closed" ->
                        new StartObstacle(
                                Kind.PERMISSION,
                                user + " has no permission to enter " + detail,
                                "let that user enter " + detail + ", for example with chmod o+x");
                    case "mode" ->
                        StartObstacle.repairedBy(
                                Kind.PERMISSION,
                                "the permissions of " + detail + " do not let its owner read and write it",
                                List.of(ShellCommand.changes("chmod", "u+rwX", detail)));
                    case "unreadable" ->
                        new StartObstacle(
                                Kind.PERMISSION,
                                user + " has no permission to read " + detail,
                                "give %s read access to %s".formatted(owner().isEmpty() ? user : owner(), detail));
                    case "missing" -> new StartObstacle(Kind.CERTIFICATE, detail + " is missing", "restore " + detail);
                    case "empty" -> new StartObstacle(Kind.CERTIFICATE, detail + " is empty", "restore " + detail);
                    case "locked" ->
                        new StartObstacle(
                                Kind.LOCK,
                                "its database is locked by another process, which has the ID " + detail,
                                "stop process " + detail);
                    default -> null;
                });
    }

    private String owner() {
        return node.owner().map(String::valueOf).orElse("");
    }

    /**
     * Data that was restored, copied or defragmented by hand often belongs to root. The data directory is not changed recursively,
     * because data that was moved aside in it belongs to root on purpose.
     */
    private List<StartObstacle> ownership(boolean directory, boolean content) {
        List<ShellCommand> commands = new ArrayList<>();
        if (directory) {
            commands.add(ShellCommand.changes("chown", owner(), node.dataDirectory()));
        }
        if (content) {
            commands.add(ShellCommand.changes(
                    "chown",
                    Stream.concat(
                                    Stream.of("-R", owner(), node.data()),
                                    node.stateDirectories().stream().skip(1))
                            .toArray()));
        }
        String what = directory ? node.dataDirectory() + " is" : "some of its data files are";
        return commands.isEmpty()
                ? List.of()
                : List.of(
                        StartObstacle.repairedBy(Kind.OWNER, what + " not owned by the user that runs etcd", commands));
    }

    /** Not the member itself, which systemd or the kubelet may just have started again. */
    private List<StartObstacle> ports() throws InterruptedException {
        List<URI> urls = Stream.of(Setting.LISTEN_CLIENT_URLS, Setting.LISTEN_PEER_URLS, Setting.LISTEN_METRICS_URLS)
                .flatMap(setting -> node.settings().list(setting).stream())
                .map(URI::create)
                .filter(url -> String.valueOf(url.getHost()).matches("[0-9.]+|\\[.*]"))
                .toList();
        Listeners listeners = Listeners.of(node.host());
        if (urls.stream().noneMatch(listeners::taken)) {
            return List.of();
        }
        Set<Listeners.Holder> holders = listeners.holders(urls);
        String own = Long.toString(pid(node.status()));
        return holders.stream()
                .filter(holder -> !own.equals(holder.pid()) && !holder.unit().equals(Optional.of(node.service())))
                .map(holder -> new StartObstacle(
                        Kind.PORT, "its port is in use by " + holder + "; stop that process first", "stop " + holder))
                .toList();
    }
}
