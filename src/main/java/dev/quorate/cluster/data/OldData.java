package dev.quorate.cluster.data;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.time.PointInTime;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one repair has moved aside on the host of a member.
 *
 * @param directory the former data directory, which may be missing if only a separate write-ahead log is left
 * @param log its write-ahead log
 * @param parts the directories that exist: {@code directory}, and that of a separate log
 */
public record OldData(Node node, Path directory, Path log, List<Path> parts) {

    private static final ShellScript DESCRIBE = ShellScript.file("old-data", "inspect old data");

    /** Everything next to the directories that {@code node} has now. */
    public static List<OldData> of(Node node) throws InterruptedException {
        List<MemberStorage> directories = MemberStorage.of(node, "");
        Set<String> marks = new TreeSet<>();
        for (MemberStorage storage : directories) {
            marks.addAll(storage.parkedMarks());
        }
        Path logInData = MemberStorage.logInData(node).orElse(Path.of("member", "wal"));
        List<OldData> found = new ArrayList<>();
        for (String mark : marks) {
            List<Path> places = directories.stream()
                    .map(storage -> storage.marked(mark).parked())
                    .toList();
            List<Path> parts = List.copyOf(node.files().stats(places).keySet());
            Path log = places.size() > 1 && parts.contains(places.getLast())
                    ? places.getLast()
                    : places.getFirst().resolve(logInData);
            found.add(new OldData(node, places.getFirst(), log, parts));
        }
        return found;
    }

    /** The same directories, through another connection to their host. */
    public OldData on(Node other) throws InterruptedException {
        return new OldData(
                other, directory, log, List.copyOf(other.files().stats(parts).keySet()));
    }

    /**
     * What the host reports.
     *
     * @param foreign a file that is neither part of the database nor of the log
     * @param used a path in it that is locked, mounted, or part of the member
     */
    public record Facts(long bytes, Instant moved, boolean hasFiles, Optional<String> foreign, Optional<String> used) {}

    public Facts facts() throws InterruptedException {
        Object[] words = Stream.concat(Stream.of(node.database(), node.logDirectory()), parts.stream())
                .toArray();
        String report = node.output(DESCRIBE.reads(words));
        return new Facts(
                values(report, "kilobytes ").mapToLong(Long::parseLong).sum() << 10,
                PointInTime.ofFileName(directory.getFileName().toString())
                        .orElseGet(() -> Instant.ofEpochSecond(values(report, "changed ")
                                .mapToLong(Long::parseLong)
                                .max()
                                .orElse(0))),
                values(report, "file ").findAny().isPresent(),
                Stream.concat(values(report, "other "), values(report, "file ").filter(file -> !isOfEtcd(file)))
                        .findFirst(),
                values(report, "used ").findFirst());
    }

    private static Stream<String> values(String report, String start) {
        return report.lines().filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()));
    }

    private boolean isOfEtcd(String file) {
        return file.matches(Pattern.quote(directory + "/member/snap/") + "(db|[0-9a-f-]+\\.snap)")
                || file.matches(Pattern.quote(log + "/") + "([0-9a-f-]+\\.wal|\\d+\\.tmp)");
    }
}
