package dev.quorate.console.script;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.session.Session;
import dev.quorate.session.SettingName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cluster on which the following commands of a script were recorded, as a comment in it says. A name alone can be given to another
 * cluster, an address can be a tunnel, and members with etcd's default settings share their ID, so the comment has all three.
 *
 * @param name of the context, or else the first address
 * @param addresses empty if the recording creates the cluster, or is from release 1.1
 * @param id empty also if the cluster did not answer
 */
public record RecordedCluster(String name, List<String> addresses, Optional<String> id) {

    private static final Pattern COMMENT =
            Pattern.compile("\\s*# Recorded on the cluster (.+?)(?: \\((\\S+)(?:, ID (\\p{XDigit}+))?\\))? at \\d{4}-");

    public static RecordedCluster of(Session session, Optional<Long> id) {
        return new RecordedCluster(session.shownName(), addresses(session), id.map(Long::toHexString));
    }

    /** The ID of the cluster in use. Empty if it is down or refuses the login, which the next command will report. */
    public static Optional<Long> askId(Supplier<EtcdClient> client) {
        try {
            return Optional.of(client.get().membership().list(false).header().clusterId());
        } catch (OperatorException e) {
            Tolerated.failure("read the ID of the cluster", e);
            return Optional.empty();
        }
    }

    /** A cluster that a replay creates again, perhaps with other addresses and another ID. */
    public static RecordedCluster created(String name) {
        return new RecordedCluster(name, List.of(), Optional.empty());
    }

    /** Whether {@code command} chooses the cluster of the commands after it. */
    public static boolean isChosenBy(ParsedCommand command) {
        String words = command.command().words();
        return words.equals("use")
                || words.equals("connect")
                || (words.equals("set") && command.source().texts().contains(SettingName.ENDPOINTS.word()));
    }

    public String comment(Instant time) {
        String identity = String.join(",", addresses) + id.map(", ID "::concat).orElse("");
        return "# Recorded on the cluster %s%s at %s.\n"
                .formatted(
                        name, addresses.isEmpty() ? "" : " (" + identity + ")", time.truncatedTo(ChronoUnit.SECONDS));
    }

    /** The comments of {@code script} by the numbers of their lines, except those in the here-documents of its {@code commands}. */
    static NavigableMap<Integer, RecordedCluster> in(String script, List<SourceText> commands) {
        NavigableMap<Integer, RecordedCluster> found = new TreeMap<>();
        List<String> lines = script.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            Matcher comment = COMMENT.matcher(lines.get(index));
            if (comment.lookingAt() && !isData(comment.group().strip(), commands)) {
                List<String> addresses = Stream.ofNullable(comment.group(2))
                        .flatMap(list -> Stream.of(list.split(",")))
                        .toList();
                found.put(
                        index + 1,
                        new RecordedCluster(comment.group(1), addresses, Optional.ofNullable(comment.group(3))));
            }
        }
        return found;
    }

    private static boolean isData(String text, List<SourceText> commands) {
        return commands.stream().flatMap(line -> line.input().stream()).anyMatch(input -> input.contains(text));
    }

    static List<String> addresses(Session session) {
        return session.etcd().endpoints().stream().map(Endpoint::authority).toList();
    }

    /** Such as {@code prod (10.0.0.1:2379)}. */
    String place() {
        String list = String.join(",", addresses);
        return list.isEmpty() ? name : list.startsWith(name) ? list : name + " (" + list + ")";
    }
}
