package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.StartObstacle.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the lines of the script {@code check-start} into obstacles. */
record StartReport(Node node) {

    StartRequirements.Result parse(String output) throws InterruptedException {
        Map<String, List<String>> found = output.lines()
                .distinct()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.groupingBy(
                        words -> words[0],
                        LinkedHashMap::new,
                        Collectors.mapping(words -> words[1], Collectors.toList())));
        if (found.containsKey("no-user") && DataOwner.of(node).allocated()) {
            found.remove("no-user");
        }
        List<StartObstacle> obstacles =
                new ArrayList<>(ownership(found.containsKey("top"), found.getOrDefault("owner", List.of())));
        found.forEach((problem, details) -> details.forEach(detail -> permission(problem, detail)
                .or(() -> other(problem, detail))
                .or(() -> ofUnit(problem, detail))
                .or(() -> ofStart(problem, detail))
                .or(() -> ofScript(problem, detail))
                .ifPresent(obstacles::add)));
        return new StartRequirements.Result(obstacles, found.getOrDefault("unchecked", List.of()));
    }

    private Optional<StartObstacle> permission(String problem, String detail) {
        String user = "the user that runs etcd";
        String named = owner().isEmpty() ? user : owner();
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
                                "give %s read access to %s".formatted(named, detail));
                    case "no-run" ->
                        new StartObstacle(
                                Kind.PERMISSION,
                                user + " has no permission to run " + detail,
                                "let %s run %s".formatted(named, detail));
                    case "no-directory" ->
                        new StartObstacle(
                                Kind.PERMISSION,
                                detail + ", the WorkingDirectory of its unit, does not exist",
                                "create or mount " + detail);
                    case "no-user" ->
                        new StartObstacle(
                                Kind.USER,
                                "the user %s, which runs etcd, does not exist".formatted(detail),
                                "create the user %s again, with the ID that owns %s, or correct User in the unit"
                                        .formatted(detail, node.dataDirectory()));
                    default -> null;
                });
    }

    private static Optional<StartObstacle> other(String problem, String detail) {
        return Optional.ofNullable(
                switch (problem) {
                    case "unwritable" ->
                        new StartObstacle(
                                Kind.STORAGE,
                                detail + " cannot be written, although its owner and mode allow that",
                                "make " + detail
                                        + " writable: check for a read-only mount (findmnt -T) and the immutable attribute (lsattr -d)");
                    case "no-group" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "the group " + detail + " of its unit does not exist",
                                "create the group " + detail);
                    case "missing" -> restore(detail, " is missing", " (or correct that path in etcd's settings)");
                    case "empty" -> restore(detail, " is empty", "");
                    case "no-certificate" -> convert(detail, " is not a certificate in PEM format", "x509");
                    case "no-key" -> convert(detail, " is not a key in PEM format without a passphrase", "pkey");
                    case "other-key" ->
                        new StartObstacle(
                                Kind.CERTIFICATE,
                                detail,
                                "install a certificate together with its own key; in a file with several certificates, it must come before its CAs");
                    case "address" ->
                        new StartObstacle(
                                Kind.ADDRESS,
                                "it must listen on " + detail + ", but its host does not have that address",
                                "if the host has lost the address " + detail
                                        + ", assign it again, or write the new one into the cluster file; if it belongs to another host, a NAT gateway or a load balancer, put the host's own address or 0.0.0.0 in listen-client-urls and listen-peer-urls");
                    case "locked" ->
                        new StartObstacle(
                                Kind.LOCK,
                                "its database is locked by another process, which has the ID " + detail,
                                "stop process " + detail);
                    default -> null;
                });
    }

    private static Optional<StartObstacle> ofUnit(String problem, String detail) {
        return Optional.ofNullable(
                switch (problem) {
                    case "unloadable" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "systemd cannot load its unit: " + detail,
                                "correct that setting of the unit ('systemctl cat' shows its files), and run systemctl daemon-reload");
                    case "restricted" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its unit has " + detail,
                                "change that setting of the unit ('systemctl cat' shows its files), and run systemctl daemon-reload");
                    case "no-data-directory" ->
                        new StartObstacle(
                                Kind.PERMISSION,
                                detail + " does not exist, and the user that runs etcd cannot create it",
                                "mount the disk that has it, or else create " + detail
                                        + " and make that user its owner");
                    case "unmet" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "systemd skipped its last start because of a condition, and its unit has " + detail,
                                "meet the conditions of the unit or remove them; then run systemctl daemon-reload, and start the unit");

                    case "other-log" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its wal-dir has no write-ahead log, but " + detail + " has one",
                                "if wal-dir is a new setting, remove it, or stop etcd and move those files into it; otherwise mount the disk that has wal-dir");
                    case "dependency" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its unit requires " + detail + ", which has failed, is masked or does not exist",
                                "start " + detail + ", or remove that dependency from etcd's unit");
                    default -> null;
                });
    }

    private static Optional<StartObstacle> ofStart(String problem, String detail) {
        return Optional.ofNullable(
                switch (problem) {
                    case "failed-before" -> failedCommand(detail, "ExecStartPre");
                    case "failed-after" -> failedCommand(detail, "ExecStartPost");
                    case "no-variables" ->
                        new StartObstacle(
                                Kind.UNIT,
                                detail + ", an EnvironmentFile of its unit, does not exist",
                                "restore " + detail
                                        + ", or correct its path in the unit and run systemctl daemon-reload");
                    case "conflict" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its unit conflicts with " + detail
                                        + " (Conflicts=), so systemd stops etcd whenever that service is started",
                                "if " + detail
                                        + " is obsolete, remove or mask it, because other units can start it even if it is disabled");
                    case "hangs-before" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its start has been waiting for at least 10 s for " + detail + " in ExecStartPre",
                                "let that command finish ('systemctl status' shows it), or remove it from the unit, run systemctl daemon-reload, and restart the unit");
                    case "waits-for" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "systemd has queued its start until " + detail + " has started",
                                "repair or stop " + detail
                                        + " ('systemctl list-jobs' shows what it waits for); if it needs etcd, it must not be ordered before etcd");
                    default -> null;
                });
    }

    private static Optional<StartObstacle> ofScript(String problem, String script) {
        return Optional.ofNullable(
                switch (problem) {
                    case "script-waits" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its process is only the start script " + script + ", which has not started etcd",
                                "check what " + script
                                        + " waits for; if that is the cluster, remove the wait and restart the unit, because the quorum may need this member");
                    case "script-detaches" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its start script " + script
                                        + " ends after starting etcd in the background, so systemd stops etcd at once",
                                "start etcd with exec and without \"&\"; then run systemctl daemon-reload, and start the unit");
                    case "script-failed" ->
                        new StartObstacle(
                                Kind.UNIT,
                                "its start script " + script + " failed before etcd logged anything",
                                "correct or skip the command that fails in " + script
                                        + " (a member with data needs no member add or member update), and restart the unit");
                    default -> null;
                });
    }

    private static StartObstacle failedCommand(String program, String setting) {
        return new StartObstacle(
                Kind.UNIT,
                "systemd gave up its last start, because %s in %s did not succeed".formatted(program, setting),
                "correct that command, or remove it from the unit (a command that needs a quorum must not hold up the start); then run systemctl daemon-reload, and start the unit");
    }

    private static StartObstacle restore(String file, String problem, String alternative) {
        return new StartObstacle(Kind.CERTIFICATE, file + problem, "restore " + file + alternative);
    }

    private static StartObstacle convert(String file, String problem, String command) {
        return restore(file, problem, ", or convert it with openssl " + command);
    }

    /** Empty for the user who runs the console. */
    String owner() {
        return node.owner().map(String::valueOf).orElse("");
    }

    /**
     * Data that was restored, copied or defragmented by hand often belongs to root. The data directory is not changed recursively,
     * because data that was moved aside in it belongs to root on purpose.
     *
     * @param content the first file of the data that has another owner, if any
     */
    private List<StartObstacle> ownership(boolean directory, List<String> content) {
        List<ShellCommand> commands = new ArrayList<>();
        if (directory) {
            commands.add(ShellCommand.changes("chown", owner(), node.dataDirectory()));
        }
        if (!content.isEmpty()) {
            commands.add(ShellCommand.changes(
                    "chown",
                    Stream.concat(
                                    Stream.of("-R", owner(), node.data()),
                                    node.stateDirectories().stream().skip(1))
                            .toArray()));
        }
        if (commands.isEmpty()) {
            return List.of();
        }
        Object path = directory ? node.dataDirectory() : content.getFirst();
        return List.of(
                StartObstacle.repairedBy(Kind.OWNER, path + " is not owned by the user that runs etcd", commands));
    }
}
