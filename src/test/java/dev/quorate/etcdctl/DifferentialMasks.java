package dev.quorate.etcdctl;

import java.util.List;
import java.util.regex.Pattern;

/** What may differ from one run to the next whatever program writes it: durations, sizes, positions in the log. */
final class DifferentialMasks {

    private record Mask(Pattern pattern, String replacement) {
        Mask(String pattern, String replacement) {
            this(Pattern.compile(pattern), replacement);
        }
    }

    private static final List<Mask> MASKS = List.of(
            // Help, which etcdctl writes to standard output also when it refuses a line.
            new Mask("(?s)^(NAME:\n|([^\n]*\n\n)?Usage:\n).*", ""),
            // Protobuf for Go writes one blank or two, by a hash of the whole program.
            new Mask("(memberID:\\d+) +(alarm:)", "$1 $2"),
            new Mask("took [0-9.]+(µ|Âµ|m)?s", "took TIME"),
            new Mask("took = [0-9.]+(µ|Âµ|m)?s", "took = TIME"),
            new Mask("\"took\":\"[0-9.]+(µ|Âµ|m)?s\"", "\"took\":\"TIME\""),
            new Mask("\"Took\" : [0-9.]+(µ|Âµ|m)?s", "\"Took\" : TIME"),
            new Mask("remaining\\(\\d+s\\)", "remaining(TIME)"),
            new Mask("\"ttl\":\\d+,\"granted-ttl\"", "\"ttl\":TIME,\"granted-ttl\""),
            new Mask("\"TTL\" : \\d+\n\"GrantedTTL\"", "\"TTL\" : TIME\n\"GrantedTTL\""),
            new Mask("\"(dbSize|dbSizeInUse|raftIndex|raftAppliedIndex)\":\\d+", "\"$1\":NUMBER"),
            new Mask("\"(DBSize|RaftIndex|RaftAppliedIndex)\" : \\d+", "\"$1\" : NUMBER"),
            new Mask("\"(DBSizeInUse)\" : \\d+", "\"$1\" : NUMBER"),
            new Mask(
                    "(, 3\\.[67]\\.\\d+, [^,]+, )[0-9.]+ kB, [0-9.]+ kB, \\d+%(, [^,]*, \\w+, \\w+, \\d+), \\d+,"
                            + " \\d+,",
                    "$1SIZE, SIZE, SHARE$2, INDEX, INDEX,"),
            new Mask("(, 3\\.5\\.30, )[0-9.]+ kB(, \\w+, \\w+, \\d+), \\d+, \\d+,", "$1SIZE$2, INDEX, INDEX,"));

    private static final Pattern VARYING_COLUMNS = Pattern.compile(" (TOOK|DB SIZE) ");

    /** What the widths of a table's columns come to, where a cell differs from run to run. */
    private static final List<Mask> WIDTHS = List.of(
            new Mask("(\u00e2\u0094\u0080)+", "\u00e2\u0094\u0080"),
            new Mask("-+", "-"),
            new Mask(" +", " "),
            new Mask(" [0-9.]+(µ|Âµ|m)?s ", " TIME "),
            new Mask(" [0-9.]+ kB ", " SIZE "),
            new Mask(" \\d+% ", " SHARE "),
            new Mask(
                    "((?:true|false) [^ ]+ (?:true|false) [^ ]+) \\d+ ([^ ]+) \\d+ ([^ ]+) \\d+ ",
                    "$1 TERM $2 INDEX $3 INDEX "));

    private static final List<Mask> DRAWN_BY_DEBIAN = List.of(
            new Mask("\u00e2\u0094\u0080", "-"),
            new Mask("\u00e2\u0094\u0082", "|"),
            new Mask("\u00e2\u0094[\u008c\u0090\u0094\u0098\u009c\u00a4\u00ac\u00b4\u00bc]", "+"));

    private static final List<Mask> KEYS_OF_LEASES = List.of(
            new Mask("(?<=/)[0-9a-f]{11,16}(?![0-9a-f])", "LEASE"),
            new Mask("(?<=x2f)(\\\\x3[0-9]|\\\\x6[1-6]){11,16}", "LEASE"),
            new Mask("\"key\":\"[A-Za-z0-9+/=]{20,}\"", "\"key\":\"LEASE\""),
            new Mask("\"lease\":\\d+", "\"lease\":LEASE"),
            new Mask("\"Lease\" : \\d{10,}", "\"Lease\" : LEASE"));

    private static final List<Mask> ELECTIONS = List.of(
            new Mask("\"(raft_term|raftTerm)\":\\d+", "\"$1\":TERM"),
            new Mask("\"RaftTerm\" : \\d+", "\"RaftTerm\" : TERM"),
            new Mask("(, (?:true|false), (?:true|false)), \\d+, (\\d+, \\d+,)", "$1, 0, $2"));

    private DifferentialMasks() {}

    /** Terms of leaders, which depend on how many elections it took. */
    static String applyToElections(String text) {
        return apply(text, ELECTIONS);
    }

    /** Keys that are named after a lease of the program itself, which nobody was told of. */
    static String applyToKeysOfLeases(String text) {
        return apply(text, KEYS_OF_LEASES);
    }

    static String apply(String text) {
        return apply(VARYING_COLUMNS.matcher(text).find() ? apply(text, WIDTHS) : text, MASKS);
    }

    /** Debian's etcdctl 3.5 draws the lines of tables as upstream's does since 3.7. */
    static String asUpstreamDraws(String text) {
        return apply(text, DRAWN_BY_DEBIAN);
    }

    private static String apply(String text, List<Mask> masks) {
        String masked = text;
        for (Mask mask : masks) {
            masked = mask.pattern().matcher(masked).replaceAll(mask.replacement());
        }
        return masked;
    }
}
