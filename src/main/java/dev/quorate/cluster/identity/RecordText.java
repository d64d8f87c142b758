package dev.quorate.cluster.identity;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stored form of a {@link ClusterRecord}, which the comment of this package describes. Unknown lines are ignored. */
final class RecordText {
    private static final String HEADING = "quorate-cluster-record 1";
    private static final String END = "end";

    private final List<String[]> lines;

    private RecordText(List<String> lines) {
        this.lines = lines.stream().map(line -> line.split(" ", -1)).toList();
    }

    static String of(ClusterRecord record) {
        List<String> lines = new ArrayList<>(List.of(
                HEADING,
                "cluster %x".formatted(record.clusterId()),
                "token " + encoded(record.token()),
                "since " + record.since(),
                "written " + record.written(),
                "revision " + record.revision()));
        record.members().forEach((id, name) -> lines.add("member %x %s".formatted(id, encoded(name))));
        record.retired().forEach(id -> lines.add("retired %x".formatted(id)));
        record.leftOut()
                .forEach(member -> lines.add("left-out %s %s %s %x %x"
                        .formatted(
                                encoded(member.name()),
                                member.address(),
                                member.endpoint(),
                                member.clusterId(),
                                member.memberId())));
        lines.add(END);
        return String.join("\n", lines) + "\n";
    }

    /** Empty if {@code text} is damaged, or of another version. */
    static Optional<ClusterRecord> parse(String text) {
        List<String> lines = text.lines().toList();
        if (lines.isEmpty()
                || !lines.getFirst().equals(HEADING)
                || !lines.getLast().equals(END)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new RecordText(lines).record());
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private ClusterRecord record() {
        Map<Long, String> members = new LinkedHashMap<>();
        all("member", 2).forEach(words -> members.put(id(words[1]), decoded(words[2])));
        return new ClusterRecord(
                id(one("cluster")),
                decoded(one("token")),
                Instant.parse(one("since")),
                Instant.parse(one("written")),
                Long.parseLong(one("revision")),
                members,
                all("retired", 1).stream().map(words -> id(words[1])).toList(),
                all("left-out", 5).stream().map(RecordText::leftOut).toList());
    }

    /** The name and the address become part of commands and paths, so they are held to the rules of a cluster file. */
    private static ExcludedMember leftOut(String[] words) {
        String name = decoded(words[1]);
        if (!name.matches("\\w[\\w.-]*") || !words[2].matches("[\\w:][\\w.:%-]*") || !words[3].matches("\\p{Graph}+")) {
            throw new IllegalArgumentException("left-out");
        }
        return new ExcludedMember(name, words[2], words[3], id(words[4]), id(words[5]));
    }

    private String one(String key) {
        return all(key, 1).stream().findFirst().orElseThrow(() -> new IllegalArgumentException(key))[1];
    }

    private List<String[]> all(String key, int values) {
        List<String[]> found =
                lines.stream().filter(words -> words[0].equals(key)).toList();
        if (found.stream().anyMatch(words -> words.length <= values)) {
            throw new IllegalArgumentException(key);
        }
        return found;
    }

    private static long id(String word) {
        return Long.parseUnsignedLong(word, 16);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String word) {
        return URLDecoder.decode(word, StandardCharsets.UTF_8);
    }
}
