package dev.quorate.cluster.log;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.session.audit.SecretLines;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of etcd's log, in any of its formats.
 *
 * @param error its {@code error} field; empty if it has none, as in etcd 3.4, where the error is part of the message
 * @param time empty if the line has none, or does not say in which time zone
 */
public record LogLine(Level level, String message, String error, Optional<Instant> time) {

    /** The most serious comes first. */
    public enum Level {
        FATAL,
        /** Also a warning that reports an error. */
        ERROR,
        OTHER
    }

    private static final int MAX_LENGTH = 300;

    private static final Pattern LEVEL = field("level");
    private static final Pattern TIME = field("ts");
    private static final Pattern MESSAGE = field("msg");
    private static final Pattern ERROR = field("error");
    private static final Pattern REMOTE = field("remote-addr");
    private static final String CLIENT_PORT = " on client endpoint";

    /** With {@code --log-format console}: the time, the level, perhaps the logger, the caller, and the message. */
    private static final Pattern CONSOLE =
            Pattern.compile("^(\\S+)\t(debug|info|warn|error|panic|fatal)\t(?:\\S+\t)?\\S+\\.go:\\d+\t([^\t]*)");

    private static final Pattern CAPNSLOG = Pattern.compile("^\\S+ \\S+ ([A-Z]) \\| (.*)");

    /** For lines without an {@code error} field. etcd 3.4 sends its lines to the journal without their level too. */
    private static final Pattern FAILURE =
            Pattern.compile("(?i)\\b(error|failed|cannot|could not|unable to|rejected|timed out)\\b");

    /** Warnings that have no {@code error} field, although etcd has refused something. */
    private static final Pattern REFUSAL = Pattern.compile("^(auth: )?(rejected|rejecting HTTP|invalid) | mismatch");

    /** Stack traces, raft's elections, and what systemd says after every failure. */
    private static final Pattern NO_NEWS = Pattern.compile(
            "^\\s|^\\S+\\(.*\\)$|: Failed (with result|to execute|to kill|to send signal) |^Failed to start |Start request repeated| INFO: |failed to detect default host| grpc: ");

    private static final Pattern CONNECTION_LOST = Pattern.compile(
            "\\bEOF\\b|connection refused|connection reset|broken pipe|closed network connection|i/o timeout"
                    + "|no route to host|context canceled|deadline exceeded|request timed out|no leader|leader changed"
                    + "|\\bstopped\\b|[Ss]erver closed|transport is closing|client disconnected|stream closed|CANCEL"
                    + "|timed out waiting|handshake timeout|failed to find local node|bad record MAC"
                    + "|could not connect: <nil>|Health check error|became inactive|cannot be reached|failed to (read|write) \\p{XDigit}+ on");

    /** etcd logs the first until a new database has been written to, the second at each start on a usual volume, and the third for the scheme that is not used. */
    private static final Pattern HARMLESS = Pattern.compile(
            "missing (term|confstate) information|The recommended permission is|^error querying DNS SRV records for");

    /** etcd 3.4 logs the token itself, which another member may accept. */
    private static final Pattern TOKEN = Pattern.compile("(invalid (?:auth|jwt) token): .*");

    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");

    /**
     * Only errors are quoted, so the many other messages are not searched for secrets. The texts are shortened afterwards, because
     * the beginning of a secret may not look like one.
     */
    public LogLine {
        if (level != Level.OTHER) {
            message = SecretLines.removedFromError(message);
        }
        message = Excerpt.of(message, MAX_LENGTH);
        error = Excerpt.of(SecretLines.removedFromError(error), MAX_LENGTH);
    }

    private static Pattern field(String name) {
        return Pattern.compile("\"" + name + "\": ?\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    }

    public static LogLine of(String line) {
        if (line.startsWith("{")) {
            return structured(value(LEVEL, line), value(TIME, line), value(MESSAGE, line), line);
        }
        Matcher console = CONSOLE.matcher(line);
        if (console.find()) {
            return structured(console.group(2), console.group(1), console.group(3), line);
        }
        Matcher old = CAPNSLOG.matcher(line);
        return old.find() ? plain(old.group(1), old.group(2), line) : plain("", line, line);
    }

    private static LogLine structured(String level, String time, String message, String line) {
        String error = value(ERROR, line);
        boolean failed = (level.equals("error")
                        || (level.equals("warn")
                                && (!error.isEmpty() || REFUSAL.matcher(message).find())))
                && !HARMLESS.matcher(error).find();
        boolean fatal = level.equals("fatal") || level.equals("panic") || LogReason.isAboutConfiguration(message);
        return new LogLine(level(fatal, failed), withClient(message, line), error, time(time));
    }

    /** The operator knows the peers, but cannot find a client without its address. */
    private static String withClient(String message, String line) {
        String address = message.endsWith(CLIENT_PORT) ? value(REMOTE, line).replaceFirst(":\\d+$", "") : "";
        return address.isEmpty() ? message : message.replace(CLIENT_PORT, " from " + address + CLIENT_PORT);
    }

    private static LogLine plain(String level, String message, String line) {
        boolean failed = level.equals("E")
                || ((level.isEmpty() || level.equals("W") || message.contains("rejected connection"))
                        && (FAILURE.matcher(message).find()
                                || REFUSAL.matcher(message).find())
                        && !NO_NEWS.matcher(message).find());
        return new LogLine(
                level(
                        LogReason.isGrave(line),
                        failed && !HARMLESS.matcher(message).find()),
                TOKEN.matcher(message.lines().findFirst().orElse("").strip()).replaceFirst("$1"),
                "",
                Optional.empty());
    }

    private static Level level(boolean fatal, boolean failed) {
        if (fatal) {
            return Level.FATAL;
        }
        return failed ? Level.ERROR : Level.OTHER;
    }

    private static String value(Pattern field, String line) {
        Matcher found = field.matcher(line);
        return found.find() ? found.group(1).replace("\\\"", "\"") : "";
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
                    .toInstant());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** The message, followed by the error. */
    public String text() {
        return error.isEmpty() ? message : message + ": " + error;
    }

    /** Whether its error says only that the other side is gone or silent, which follows from nearly every fault. */
    public boolean isSymptom() {
        return level != Level.FATAL
                && !text().contains("dial tcp: lookup ")
                && CONNECTION_LOST.matcher(error.isEmpty() ? message : error).find()
                && KnownLogLine.causeIn(List.of(text())).isEmpty();
    }

    /** Equal for texts that differ only in IDs, addresses and other numbers. */
    public static String shape(String text) {
        return NUMBER.matcher(text).replaceAll("0");
    }
}
