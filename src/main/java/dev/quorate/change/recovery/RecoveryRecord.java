package dev.quorate.change.recovery;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.recovery.clients.PauseFiles;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an interrupted recovery needs to continue. It may have come from a host; see {@link OwnRecovery}.
 *
 * @param begun when it began
 * @param subject what it restores: only the same command with the same data continues it
 * @param mark a timestamp, part of the names of directories on the hosts
 * @param token the token of the new cluster
 * @param verified whether the new cluster is complete, so that only temporary files are left to delete
 * @param highest the highest revision that the old cluster was known to have; all members must get the same new one
 * @param directories the data directory and that of the log, by member; may be empty
 * @param first the only member that gets the data, so that the others copy it from that one; empty if all get it
 * @param pauses whether Patroni is paused in the new data, which must be the same on all members
 */
public record RecoveryRecord(
        Instant begun,
        String subject,
        String mark,
        String token,
        boolean verified,
        RecoveryRequest request,
        long highest,
        Map<String, List<Path>> directories,
        Optional<String> first,
        boolean pauses) {
    private static final String FIRST = "first ";
    private static final String PAUSES = "pause patroni";

    /** The mark and the token become parts of file names. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]{1,64}");

    private static final int MAX_SIZE = 64 << 10;
    private static final Instant LATEST = Instant.parse("9999-01-01T00:00:00Z");

    /** After this time, a recovery begins again: the hosts may have changed too much. */
    private static final Duration VALID = Duration.ofHours(24);

    /** The record in {@code clusterDirectory} if it continues {@code fresh}, else {@code fresh}. */
    static RecoveryRecord of(ClusterDirectory clusterDirectory, RecoveryRecord fresh) {
        return read(clusterDirectory)
                .filter(found -> found.subject.equals(fresh.subject))
                .filter(found -> found.isValidAt(fresh.begun))
                .orElse(fresh);
    }

    boolean isValidAt(Instant time) {
        return begun.plus(VALID).isAfter(time);
    }

    /** Ends the recovery: the next one begins anew. Belongs after the operator was told that it is complete. */
    public static void delete(ClusterDirectory clusterDirectory) {
        clusterDirectory.state(StateFile.RECOVERY).delete();
        clusterDirectory.state(StateFile.OWN_RECOVERY).delete();
        PauseFiles.deleteAll(clusterDirectory);
    }

    /** Empty if there is none, or if it is damaged. */
    public static Optional<RecoveryRecord> read(ClusterDirectory clusterDirectory) {
        return clusterDirectory
                .state(StateFile.RECOVERY)
                .read(text -> text.length() > MAX_SIZE
                        ? Optional.<RecoveryRecord>empty()
                        : parse(text.lines().toList()))
                .value()
                .filter(RecoveryRecord::isWellFormed);
    }

    /** Returns nothing if the file is incomplete. The lines after the tenth are optional. */
    private static Optional<RecoveryRecord> parse(List<String> lines) {
        return lines.size() >= 10
                ? Optional.of(new RecoveryRecord(
                        Instant.ofEpochSecond(Long.parseLong(lines.getFirst())),
                        lines.get(1),
                        lines.get(2),
                        lines.get(3),
                        Boolean.parseBoolean(lines.get(4)),
                        RecoveryRequest.parse(lines.subList(5, 10)),
                        lines.size() > 10 ? Long.parseLong(lines.get(10)) : 0,
                        parseDirectories(lines.stream().skip(11)),
                        lines.stream()
                                .skip(11)
                                .filter(line -> line.matches(FIRST + "\\S+"))
                                .map(line -> line.substring(FIRST.length()))
                                .findFirst(),
                        lines.stream().skip(11).anyMatch(PAUSES::equals)))
                : Optional.empty();
    }

    private boolean isWellFormed() {
        return WORD.matcher(mark).matches()
                && WORD.matcher(token).matches()
                && begun.getEpochSecond() >= 0
                && begun.isBefore(LATEST)
                && highest >= 0
                && request.isWellFormed()
                && Stream.concat(first.stream(), directories.keySet().stream()).allMatch(NodeSpec::isValidName)
                && directories.values().stream().flatMap(List::stream).allMatch(RecoveryRecord::isDirectory);
    }

    private static boolean isDirectory(Path path) {
        return path.normalize().getNameCount() > 0 && path.toString().chars().noneMatch(Character::isISOControl);
    }

    /** The ID of the cluster that it makes; empty if it keeps the old one. The subject ends with {@link Recovery#commonTo}. */
    Optional<Long> clusterId() {
        List<String> founders = List.of(subject.split(" ")).reversed().stream()
                .skip(1)
                .limit(1)
                .flatMap(members -> Stream.of(members.split(",")))
                .filter(entry -> entry.contains("=") && !joins(entry.split("=", 2)[0]))
                .toList();
        return founders.isEmpty() || request.inPlace().isPresent()
                ? Optional.empty()
                : Optional.of(RestoredClusterId.of(founders, token));
    }

    RecoveryRecord afterVerification() {
        return new RecoveryRecord(begun, subject, mark, token, true, request, highest, directories, first, pauses);
    }

    RecoveryRecord withFirst(Optional<String> member) {
        return new RecoveryRecord(begun, subject, mark, token, verified, request, highest, directories, member, pauses);
    }

    /** Whether {@code member} gets no data from the recovery, and joins the {@link #first} member instead. */
    boolean joins(String member) {
        return first.filter(name -> !name.equals(member)).isPresent();
    }

    StagedData staged(Node node) {
        return new StagedData(node, mark, joins(node.name()));
    }

    private static Map<String, List<Path>> parseDirectories(Stream<String> lines) {
        Map<String, List<Path>> directories = new TreeMap<>();
        lines.map(line -> List.of(line.split(" ")))
                .filter(words -> words.size() == 3)
                .forEach(words -> directories.put(
                        words.getFirst(),
                        words.stream()
                                .skip(1)
                                .map(word -> Path.of(URLDecoder.decode(word, StandardCharsets.UTF_8)))
                                .toList()));
        return directories;
    }

    /** The same record, with the directories of {@code nodes}. */
    RecoveryRecord of(List<Node> nodes) {
        Map<String, List<Path>> all = new TreeMap<>();
        nodes.forEach(node -> all.put(node.name(), List.of(node.dataDirectory(), node.logDirectory())));
        return new RecoveryRecord(begun, subject, mark, token, verified, request, highest, all, first, pauses);
    }

    /** {@code node} with the directories that the recovery worked on, whatever the cluster file says now. */
    Node asRecorded(Node node) {
        List<Path> recorded = directories.get(node.name());
        if (recorded == null || hasDirectoriesOf(node)) {
            return node;
        }
        return node.with(
                node.settings().with(Setting.DATA_DIR, recorded.getFirst()).with(Setting.WAL_DIR, recorded.getLast()));
    }

    boolean hasDirectoriesOf(Node node) {
        List<Path> present = List.of(node.dataDirectory(), node.logDirectory());
        return directories.getOrDefault(node.name(), present).equals(present);
    }

    /** The step that writes it. */
    Step keep(String title, OperationContext context) {
        return new KeepRecord(
                context.tools().here(),
                title,
                context.clusterDirectory().state(StateFile.RECOVERY),
                Optional.of(text()));
    }

    String text() {
        return begun.getEpochSecond() + "\n" + subject + "\n" + mark + "\n" + token + "\n" + verified + "\n"
                + request.text() + highest + "\n"
                + directories.entrySet().stream()
                        .map(member -> member.getValue().stream()
                                .map(path -> URLEncoder.encode(path.toString(), StandardCharsets.UTF_8))
                                .collect(Collectors.joining(" ", member.getKey() + " ", "\n")))
                        .collect(Collectors.joining())
                + first.map(member -> FIRST + member + "\n").orElse("")
                + (pauses ? PAUSES + "\n" : "");
    }
}
