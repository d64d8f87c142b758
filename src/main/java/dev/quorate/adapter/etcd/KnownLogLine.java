package dev.quorate.adapter.etcd;

import dev.quorate.base.files.BundledFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A line of etcd's log that matters to an operator.
 *
 * @param releases the first and last minor version that write it: {@code 3.4-3.7}
 * @param text a text that the line contains
 * @param cause why etcd writes it
 * @param remedy what to do, as commands if possible
 * @param source where this is documented
 */
public record KnownLogLine(
        String releases, String text, String cause, Repair repair, String remedy, String source, Kind kind) {

    /** How much a line says about the fault. */
    public enum Kind {
        /** It points to one cause. */
        CAUSE,
        /** It has many possible causes, so a diagnosis does not use it to explain an error. */
        SYMPTOM,
        /** etcd exits with it at every start, until a person corrects how it is set up. */
        SETTING
    }

    /** The command that repairs the member, if one command is enough. */
    public enum Repair {
        REPLACE_MEMBER("member replace NAME"),
        REBUILD_MEMBER("recover member NAME"),
        OTHER("");

        private final String command;

        Repair(String command) {
            this.command = command;
        }
    }

    private static final String FILE = "log-lines.txt";
    private static final List<KnownLogLine> ALL = read();
    private static final Set<String> INITIAL_CLUSTER = Set.of(
            "member count is unequal",
            "error validating peerURLs",
            "error setting up initial cluster",
            "in the initial cluster configuration",
            "but missing from --initial",
            "has duplicate url",
            "member exists with identical ID",
            "discovery or bootstrap flags are set");

    /** All known lines, the most serious first, from the resource file that lists them. */
    public static List<KnownLogLine> all() {
        return ALL;
    }

    private static List<KnownLogLine> read() {
        List<KnownLogLine> lines = new ArrayList<>();
        Kind kind = Kind.CAUSE;
        for (String row : BundledFile.rows(KnownLogLine.class, FILE).toList()) {
            if (row.contains("|")) {
                lines.add(parse(row, kind));
            } else {
                kind = Kind.valueOf(row);
            }
        }
        return List.copyOf(lines);
    }

    /** The most serious known line that {@code message} contains. */
    public static Optional<KnownLogLine> in(String message) {
        return all().stream().filter(line -> message.contains(line.text())).findFirst();
    }

    /** The most serious line in any of {@code messages} that points to one cause. */
    public static Optional<KnownLogLine> causeIn(List<String> messages) {
        return all().stream()
                .filter(line -> line.kind == Kind.CAUSE)
                .filter(line -> messages.stream().anyMatch(message -> message.contains(line.text)))
                .findFirst();
    }

    public boolean reportsFullDisk() {
        return text.equals("no space left on device");
    }

    /** Whether etcd has exited because of the members that its settings list. */
    public boolean isAboutInitialCluster() {
        return INITIAL_CLUSTER.contains(text);
    }

    public boolean isAboutSettings() {
        return kind == Kind.SETTING || isAboutInitialCluster();
    }

    /** Whether etcd has refused to start because the hash of another member is not its own. */
    public boolean reportsOtherData() {
        return repair == Repair.REBUILD_MEMBER;
    }

    public boolean reportsUsedPort() {
        return text.equals("address already in use");
    }

    private static KnownLogLine parse(String line, Kind kind) {
        List<String> cells = Arrays.stream(line.split("\\|")).map(String::strip).toList();
        if (cells.size() != 5) {
            throw new IllegalArgumentException("not a known line: " + line);
        }
        Repair repair = Arrays.stream(Repair.values())
                .filter(each -> each.name().equals(cells.get(3)))
                .findFirst()
                .orElse(Repair.OTHER);
        String remedy = repair == Repair.OTHER ? cells.get(3) : repair.command;
        return new KnownLogLine(cells.get(0), cells.get(1), cells.get(2), repair, remedy, cells.get(4), kind);
    }

    /** The remedy, with {@code member} in place of {@code NAME}. */
    public String remedyFor(String member) {
        return remedy.replace("NAME", member);
    }

    public boolean namesMember() {
        return remedy.contains("NAME");
    }
}
