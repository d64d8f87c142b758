package dev.quorate.session.audit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the lines of an audit log in order. One bad line does not make the lines after it bad. */
final class ChainCheck {

    private static final int MAXIMUM_PROBLEMS = 10;

    /** Hashes that have not been seen yet, each with the problem to report if it never is. */
    private final Map<String, String> expected = new LinkedHashMap<>();

    private final List<String> problems = new ArrayList<>();
    private String previous = "";
    private String ofFile = "";
    private long number;
    private long entries;
    private long older;

    ChainCheck(ChainHead head, Optional<String> noted) {
        if (!head.hash().isEmpty()) {
            expected.put(head.hash(), "entries were removed from the end");
        }
        noted.ifPresent(hash -> expected.put(hash, "no entry has the hash " + hash));
    }

    /** The following lines are those of {@code file}. */
    void nextFile(Path file) {
        ofFile = " of " + file.getFileName();
        number = 0;
    }

    void next(ChainedLine line) {
        number++;
        if (!line.hash().isEmpty()) {
            entries++;
            require(line.follows(previous), "was changed, or entries before it were removed");
        } else if (entries == 0 && isOfEarlierVersion(line.body())) {
            older++;
        } else {
            require(false, "has no hash: it is incomplete or was added by another program");
        }
        previous = line.hash();
        expected.remove(previous);
    }

    private static boolean isOfEarlierVersion(String line) {
        return line.startsWith("{\"time\":") && !line.contains("\"kind\":");
    }

    private void require(boolean intact, String problem) {
        if (!intact && problems.size() < MAXIMUM_PROBLEMS) {
            problems.add("line " + number + ofFile + " " + problem);
        }
    }

    ChainReport report() {
        return new ChainReport(
                entries,
                older,
                previous,
                Stream.concat(problems.stream(), expected.values().stream()).toList());
    }
}
