package dev.quorate.cluster.node;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.files.BundledFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Something abnormal that its host, a container engine or Kubernetes shows about a member. Code that finds a fact only names it. The
 * words for it, and what a person can do about it, are in {@code host-facts.txt}.
 *
 * @param id its row in that file; empty if the details are the words of another program or of a failure
 */
public record HostFact(Kind kind, String id, List<String> details) {

    /** What a fact means for a repair. */
    public enum Kind {
        /** The disk that should have its data is not there. */
        MISSING_DISK,
        /** A disk that was missing is mounted again. */
        DISK_MOUNTED,
        STORAGE,
        OWNER,
        PERMISSION,
        /** The user that runs it does not exist. */
        USER,
        LOCK,
        PORT,
        ADDRESS,
        /** The member list in its data has a peer URL that its settings do not fit. */
        STORED_URL,
        /** Its unit or its settings cannot work. */
        UNIT,
        /** Its etcd cannot read its data. */
        VERSION,
        LIMIT,
        COPIED_DATA,
        CERTIFICATE,
        /** The same, in a cluster whose certificates {@code cluster up} issues and installs. */
        OWN_CERTIFICATE,
        /** etcd runs with it, but clients refuse it. */
        SERVER_CERTIFICATE,
        /** Somebody has stopped the member, and a start undoes that. */
        STOPPED,
        /** How its last run or its last start ended. */
        EXITED,
        /** The end of the log of that run. */
        LAST_WORDS,
        /** Its container runs without etcd, until it is started again. */
        HUNG,
        OUT_OF_MEMORY,
        /** It was killed because a probe failed, which the lack of a quorum can cause too. */
        PROBE_FAILED,
        /** Its container or pod cannot be started. */
        BLOCKED,
        /** The same, and its data is out of reach, possibly for ever. */
        DATA_OUT_OF_REACH,
        /** It runs with an older version of a file, and its log shows that this matters. */
        OUTDATED,
        /** It was changed after the last start at which it served. */
        CHANGED,
        /** It waits for the reader of its log. */
        LOG_BLOCKED,
        /** It has just waited long for a CPU, which only a longer sample can confirm. */
        WAITS_FOR_CPU,
        /** It still runs, but lacks something that it needs for a restart or for new connections. */
        AT_RISK,
        /** See {@link UnitHook}. */
        HARMFUL_HOOK,
        /** Its data does not survive a reboot, which may be intended. */
        VOLATILE,
        /** It serves, but has failed to start because its unit does not wait for something. */
        BOOT_ORDER,
        /** It serves, and its log shows that the database has reached its quota. */
        WAS_FULL,
        /** It works, but something about it may be what the operator is searching for. */
        UNUSUAL,
        /** It seems to work, although it does not answer this machine. */
        READY,
        /** Its host has a data directory with more data than it uses. */
        OTHER_DATA,
        /** Its process uses another data directory than the cluster file has. */
        OTHER_DIRECTORY,
        /** Its host has lost its data, and also files that Quorate cannot write again. */
        RESET,
        /** Why a member that was added has not joined. */
        JOINER,
        /** Its volume is younger than its cluster. */
        NEW_VOLUME,
        /** Its runtime keeps the password of root. */
        ROOT_LOGIN,
        /** Its host differs from the cluster file. */
        DRIFT,
        /** The same, so that other users can read its keys or its data. */
        EXPOSED_SECRET,
        /** It does not compare its data with the other members when it starts. */
        NO_CORRUPTION_CHECK,
        /** It would accept a revoked certificate. */
        NO_REVOCATION_LIST,
        /** It would start without its data. */
        UNGUARDED,
        /** Its host cannot take the drop-in that prevents that. */
        GUARD_REFUSED,
        /** The rehearsal of a repair has failed. */
        UNREPAIRABLE,
        /** Some of its files could not be compared with the cluster file. */
        DRIFT_UNKNOWN,
        OTHER_DATA_UNKNOWN,
        /** It is not known whether its volume is the original one. */
        VOLUME_UNKNOWN,
        /** It is not known whether the files of its process still exist and can be used. */
        FILES_UNKNOWN,
        /** Another check could not be made. */
        UNKNOWN
    }

    private record Row(Kind kind, String what, String remedy, String command) {}

    private static final Map<String, Row> ROWS = read();
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d|command)}");
    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final int MAX_LENGTH = 400;

    private static Map<String, Row> read() {
        Map<String, Row> rows = new HashMap<>();
        Row above = new Row(Kind.UNKNOWN, "{0}", "{1}", "{2}");
        rows.put("", above);
        for (String line : BundledFile.rows(HostFact.class, "host-facts.txt").toList()) {
            String[] cells = (line + " |  | ").split(" \\| ", -1);
            above = new Row(
                    Kind.valueOf(cells[1]),
                    cells[2].equals("^") ? above.what : cells[2],
                    cells[3].equals("^") ? above.remedy : cells[3],
                    cells[4]);
            rows.put(cells[0], above);
        }
        return Map.copyOf(rows);
    }

    public static HostFact of(String id, Object... details) {
        return ifKnown(id, details).orElseThrow(() -> new IllegalArgumentException("not a known fact: " + id));
    }

    /** For the words of a script, not all of which are facts. */
    public static Optional<HostFact> ifKnown(String id, Object... details) {
        return Optional.ofNullable(ROWS.get(id))
                .map(row -> new HostFact(
                        row.kind, id, Stream.of(details).map(String::valueOf).toList()));
    }

    /** A fact that alone does not show what to do. */
    public static HostFact of(Kind kind, String what) {
        return new HostFact(kind, "", List.of(what));
    }

    /** What a step or a runtime has said, with its own hint. */
    public static HostFact relayed(Kind kind, String what, String hint) {
        return new HostFact(kind, "", List.of(what, hint));
    }

    public boolean is(Kind... kinds) {
        return List.of(kinds).contains(kind);
    }

    public String what() {
        return Excerpt.of(COLOR.matcher(fill(row().what)).replaceAll("").strip(), MAX_LENGTH);
    }

    /** Whether the fact alone shows what a person must do. */
    public boolean hasRemedy() {
        return !remedy().isEmpty();
    }

    public String remedy() {
        return fill(row().remedy);
    }

    /** One line for the shell of root on the host; empty if no command removes the cause. */
    public String command() {
        return fill(row().command);
    }

    /** The same fact, in a cluster whose CA signs on this machine. */
    public HostFact withOwnAuthority() {
        if (kind == Kind.SERVER_CERTIFICATE) {
            return of("own-server-certificate", what());
        }
        return kind == Kind.CERTIFICATE ? of("own-certificate", what()) : this;
    }

    private Row row() {
        return Objects.requireNonNull(ROWS.get(id), id);
    }

    /** Details are not searched for placeholders, because they come from outside. */
    private String fill(String text) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found.group(1))));
    }

    private String value(String placeholder) {
        if (placeholder.equals("command")) {
            return command();
        }
        int index = Integer.parseInt(placeholder);
        return index < details.size() ? details.get(index) : "";
    }
}
