package dev.quorate.diagnosis.collect;

import dev.quorate.cluster.node.CertificatesInUse;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunProblem;
import dev.quorate.cluster.node.StartObstacle;
import dev.quorate.cluster.node.StartRequirements;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what is wrong with the process of a running member. */
final class ProcessFaults {

    /** Others are about a start only, or may be intended. */
    private static final Set<StartObstacle.Kind> HARMFUL = Set.of(
            StartObstacle.Kind.STORAGE,
            StartObstacle.Kind.PERMISSION,
            StartObstacle.Kind.USER,
            StartObstacle.Kind.CERTIFICATE);

    private static final String MOVE_DATA =
            "save a snapshot, then move one member at a time to a permanent data-dir on a disk";

    private ProcessFaults() {}

    /** @param lines as {@code process-settings} prints them */
    static List<RunProblem> in(List<String> lines) {
        return lines.stream()
                .map(line -> line.split(" ", 2))
                .flatMap(words -> Stream.concat(
                        ofProcess(words[0], words[words.length - 1]).stream(),
                        ofData(words[0], words[words.length - 1]).stream()))
                .toList();
    }

    private static Optional<RunProblem> ofProcess(String fault, String detail) {
        return Optional.ofNullable(
                switch (fault) {
                    case "blocked" ->
                        new RunProblem(
                                RunProblem.Kind.LOG_BLOCKED,
                                "etcd is blocked writing its log (its standard error is %s), so every request that logs a line hangs"
                                        .formatted(detail),
                                "resume or restart the program that reads etcd's log, such as journald or the container engine");
                    case "threads" ->
                        new RunProblem(
                                RunProblem.Kind.UNKNOWN, "the kernel does not show what etcd's threads wait for");
                    case "starved" -> new RunProblem(RunProblem.Kind.WAITS_FOR_CPU, "");
                    case "restarted" ->
                        new RunProblem(
                                RunProblem.Kind.UNUSUAL,
                                "its unit was stopped four times, about every " + detail + " s",
                                "unless you did that, find the timer, cron job, health check or bound unit (PartOf, BindsTo, Requires) that restarts it");
                    case "unnoticed" ->
                        new RunProblem(
                                RunProblem.Kind.AT_RISK,
                                "etcd is not the main process of " + detail
                                        + ", which has Type=notify, so systemd waits for it until the start times out, and then kills it",
                                "start etcd with exec in its script, or set NotifyAccess=all; then run systemctl daemon-reload, and restart the unit");
                    case "file-size" ->
                        new RunProblem(
                                RunProblem.Kind.AT_RISK,
                                "etcd may write only " + detail
                                        + " bytes to a file, which is too little for its write-ahead log",
                                "remove that limit (LimitFSIZE, or ulimit -f), and restart etcd");
                    default -> null;
                });
    }

    private static Optional<RunProblem> ofData(String fault, String detail) {
        return Optional.ofNullable(
                switch (fault) {
                    case "deleted" ->
                        deleted(detail.substring(0, detail.indexOf(' ')), detail.substring(detail.indexOf(' ') + 1));
                    case "temporary" ->
                        new RunProblem(
                                RunProblem.Kind.VOLATILE,
                                "its data-dir is temporary (%s), so a reboot, a cleanup job or PrivateTmp erases it"
                                        .formatted(detail),
                                MOVE_DATA);
                    case "volatile" ->
                        new RunProblem(
                                RunProblem.Kind.VOLATILE,
                                "its data-dir is only in memory (%s), so it is erased by a reboot, or even when its unit stops"
                                        .formatted(detail),
                                MOVE_DATA);
                    case "logs" ->
                        new RunProblem(
                                RunProblem.Kind.UNUSUAL,
                                "its write-ahead log has " + detail + " files of 64 MB",
                                "to make etcd remove them sooner, lower snapshot-count, and set max-wals to 5; never delete them yourself");
                    case "files" ->
                        new RunProblem(
                                RunProblem.Kind.FILES_UNKNOWN, "its database was not found among its open files");
                    case "unwritable" ->
                        new RunProblem(
                                RunProblem.Kind.AT_RISK,
                                "the user that runs etcd can no longer write to " + detail
                                        + ", so etcd will exit when it needs a new file there",
                                "give that user the ownership of its data again, and write permission");
                    default -> null;
                });
    }

    /** @param database where the process still has it open; a request for a snapshot hangs, because etcd opens the file again by its name */
    private static RunProblem deleted(String database, String file) {
        return new RunProblem(
                RunProblem.Kind.AT_RISK,
                file
                        + " was deleted or replaced while etcd was running, so what etcd writes to it is lost when etcd exits",
                "do not stop etcd yet. If a majority still has its files, run 'member replace' for this member. Otherwise stop the clients, copy %s from its host at once, and run 'recover restore' with that copy"
                        .formatted(database));
    }

    /** etcd opens its certificates for each connection, and new files as it goes. Open connections and files hide a fault until then. */
    static List<RunProblem> ofFiles(NodeLayout layout, List<NodeLayout> peers) throws InterruptedException {
        StartRequirements.Result start = new StartRequirements(layout.node()).check(true);
        Stream<RunProblem> faults = Stream.concat(
                        start.obstacles().stream(), new CertificatesInUse(layout).obstacles(peers).stream())
                .filter(obstacle -> HARMFUL.contains(obstacle.kind()))
                .map(obstacle -> new RunProblem(RunProblem.Kind.AT_RISK, obstacle.what(), obstacle.remedy()));
        return Stream.concat(
                        faults, start.unchecked().stream().map(what -> new RunProblem(RunProblem.Kind.UNKNOWN, what)))
                .toList();
    }
}
