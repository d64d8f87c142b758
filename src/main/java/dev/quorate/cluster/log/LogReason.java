package dev.quorate.cluster.log;

import dev.quorate.cluster.node.Node;
import dev.quorate.session.audit.SecretLines;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the reason why etcd stopped in the log of its last run. Errors of earlier runs are ignored. */
public final class LogReason {

    /** etcd reports these below the fatal level, or outside its log format, and then exits. */
    private static final Pattern REFUSED_SETTING =
            Pattern.compile("^flag provided but not defined: |^invalid (boolean )?value \".*\" for (flag )?-"
                    + "|conflicting environment variable|error verifying flags|failed to verify flags");

    private static final Pattern UNREADABLE_FILE = Pattern.compile("open .*: permission denied");

    /** What etcd says last, or what systemd says if it could not run etcd. */
    private static final Pattern FATAL = Pattern.compile(
            "\"level\":\"(fatal|panic)\"| [CF] \\| |: Failed at step |: Failed to load environment files|\\.service: .* Refusing\\.|"
                    + REFUSED_SETTING.pattern());

    /** What Go writes before a stack trace. After a fatal line, it repeats the message without the error. */
    private static final Pattern PANIC =
            Pattern.compile("^(panic|fatal error|runtime/cgo): |^runtime: (failed to create|cannot allocate)");

    private static final Pattern GRAVE = Pattern.compile(FATAL.pattern() + "|" + PANIC.pattern());

    /** What systemd or etcd writes early in a run. */
    private static final Pattern START =
            Pattern.compile("^Starting |etcdmain: etcd Version: |\"msg\":\"(Running: |configuring peer listeners)\"");

    private static final Pattern CLEAN_EXIT = Pattern.compile("\\.service: (Deactivated successfully|Succeeded)");

    private static final Pattern SHUTDOWN =
            Pattern.compile("signal[,;] shutting down|closed etcd server|" + CLEAN_EXIT.pattern());

    private static final Pattern FAILED_EXIT =
            Pattern.compile("\\.service: Main process exited, code=exited, status=[1-9]");

    /** etcd 3.4 follows some errors with guesses, whatever their cause is. */
    private static final Pattern GUESS = Pattern.compile(
            "^(please (generate|check)|forgot to set|if you want to use|discovery token .* was used, but)");

    /** A line that has a level. */
    private static final Pattern NOT_PLAIN = Pattern.compile("^\\{| [A-Z] \\| ");

    /** A line of systemd, or of a shell's trace. */
    private static final Pattern NOT_OWN =
            Pattern.compile("^(Start|Stopp)(ing|ed) |^Failed to start |\\.service: |^\\++ ");

    private static final Pattern ERROR = Pattern.compile("\"error\":\"|: Control process exited");

    private static final Pattern FIELD = Pattern.compile(
            "\"(msg|(?:tmp-)?(?:dir-)?path|error|panic|environment-variable)\":\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** A frame of a Go stack trace. The first line of a long trace is no longer among the last lines of the log. */
    private static final Pattern FRAME = Pattern.compile("\\.go:\\d+ \\+0x\\p{XDigit}+");

    private static final String CRASH = "etcd crashed with a stack trace";

    private static final Pattern ABOUT_DATA = Pattern.compile("(?i)panic|fatal error: fault"
            + "|\\bwal|snap|backend|database|\\bdb\\b|bolt|mvcc|raft|corrupt|checksum|crc|unmarshal|unexpected EOF");

    /** Errors of the operating system and of TLS, which new data would meet too. */
    private static final Pattern ABOUT_HOST = Pattern.compile(
            "(?i)permission denied|not permitted|read-only file system|no space left|quota exceeded|too many open files|file too large|allocate memory|OS thread|Failed at step|out of memory|already locked|no locks available|temporarily unavailable|\\bbind: |\\btls: |x509: ");

    private static final Pattern CHECKED = Pattern.compile(
            "(?i)permission denied|read-only file system|no space left|no such file|too many open files|Failed at step|already locked|\\bbind: |x509: ");

    private static final Pattern NOT_CHECKED = Pattern.compile(
            "bind: (permission denied|no such file|address family)|Failed at step (?!EXEC|CHDIR|USER|GROUP)");

    private static final Pattern DIFFERING_PEER =
            Pattern.compile("found different hash values from remote peer.*\"remote-peer-endpoints\":\\[\"([^\"]+)\"");

    private static final String DIFFERS_FROM = "; the hash differs at ";

    private static final int LAST_LINES = 50;

    /** Go writes the stack of every goroutine after some errors. */
    private static final int MAX_TRACE_LINES = 5000;

    private LogReason() {}

    /** The reason why the member of {@code node} ended, from the end of its log. */
    public static String of(Node node) throws InterruptedException {
        return of(tail(node));
    }

    private static List<String> tail(Node node) throws InterruptedException {
        List<String> lines = node.services().logTail(node.service(), LAST_LINES);
        List<String> run = lastRun(lines);
        boolean cut = last(run, FRAME).isPresent() && last(run, FATAL).isEmpty();
        return cut ? node.services().logTail(node.service(), MAX_TRACE_LINES) : lines;
    }

    /** The last fatal line or panic, shortened to its message; empty if there is none, as after a kill. */
    public static Optional<String> fatal(Node node) throws InterruptedException {
        return fatal(tail(node));
    }

    /** Whether the last run has left a log, but no line of an orderly shutdown. */
    public static boolean endsAbruptly(Node node) throws InterruptedException {
        List<String> run = lastRun(tail(node));
        return !run.isEmpty() && last(run, SHUTDOWN).isEmpty();
    }

    public static Optional<String> fatal(List<String> lines) {
        List<String> run = lastRun(lines);
        return grave(run).map(line -> shorten(line) + differingPeers(run));
    }

    /** etcd's last line does not say with which members its check at the start has failed. */
    private static String differingPeers(List<String> run) {
        List<String> urls = run.stream()
                .flatMap(line -> DIFFERING_PEER.matcher(line).results())
                .map(found -> found.group(1))
                .distinct()
                .toList();
        return urls.isEmpty() ? "" : DIFFERS_FROM + String.join(", ", urls);
    }

    /** Whether {@code reason}, a result of {@link #fatal}, says that the member at {@code peerUrl} has another hash. */
    public static boolean namesAsDiffering(String reason, String peerUrl) {
        int start = reason.indexOf(DIFFERS_FROM);
        return start >= 0
                && List.of(reason.substring(start + DIFFERS_FROM.length()).split(", "))
                        .contains(peerUrl);
    }

    private static Optional<String> grave(List<String> run) {
        return last(run, FATAL)
                .or(() -> last(run.reversed(), PANIC))
                .or(() -> last(run, FRAME).map(_ -> CRASH))
                .or(() -> beforeFailure(run));
    }

    /** etcd 3.4 sends its lines to the journal without their level. So does a script that starts etcd. */
    private static Optional<String> beforeFailure(List<String> run) {
        int exit = lastIndex(run, FAILED_EXIT.asPredicate());
        List<String> own = run.stream()
                .filter(line -> !line.isBlank()
                        && !NOT_OWN.matcher(line).find()
                        && !GUESS.matcher(line).find())
                .toList();
        return exit < 0 || own.isEmpty()
                ? Optional.empty()
                : Optional.of(own.getLast())
                        .filter(line -> !NOT_PLAIN.matcher(line).find());
    }

    static boolean isGrave(String line) {
        return GRAVE.matcher(line).find();
    }

    /** Whether {@code reason} is about something that the checks before a start examine, so that they know if it is still so. */
    public static boolean isCheckedBeforeStart(String reason) {
        return (CHECKED.matcher(reason).find() && !NOT_CHECKED.matcher(reason).find()) || isRefusedSetting(reason);
    }

    /** Whether {@code reason}, which etcd gave when it exited, points to its data and not to its host or its settings. */
    public static boolean blamesData(String reason) {
        return ABOUT_DATA.matcher(reason).find() && !ABOUT_HOST.matcher(reason).find() && !isRefusedSetting(reason);
    }

    /** Whether {@code reason}, a result of {@link #fatal}, says that etcd did not accept its configuration. */
    public static boolean isRefusedSetting(String reason) {
        return isAboutConfiguration(reason) && !UNREADABLE_FILE.matcher(reason).find();
    }

    /** etcd uses the same words for a wrong setting and for a configuration file that it may not read. */
    static boolean isAboutConfiguration(String message) {
        return REFUSED_SETTING.matcher(message).find();
    }

    /** The last fatal line or panic, shortened to its message; else the last line with an error, else the last line. */
    public static String of(List<String> lines) {
        List<String> spoken =
                lastRun(lines).stream().filter(line -> !line.isBlank()).toList();
        if (spoken.isEmpty()) {
            return "its log gives no reason";
        }
        return shorten(grave(spoken).or(() -> last(spoken, ERROR)).orElseGet(spoken::getLast));
    }

    /** The lines of the last run. If systemd has just restarted etcd after a failure, those of the run that failed. */
    static List<String> lastRun(List<String> lines) {
        int failure = lastIndex(lines, line -> line.contains(": Failed with result "));
        int exit = lastIndex(lines, GRAVE.asPredicate().or(CLEAN_EXIT.asPredicate()));
        return newestRun(failure > exit ? lines.subList(0, failure + 1) : lines);
    }

    /** The lines since the last start. */
    static List<String> newestRun(List<String> lines) {
        return lines.subList(Math.max(0, lastIndex(lines, START.asPredicate())), lines.size());
    }

    private static int lastIndex(List<String> lines, Predicate<String> wanted) {
        int index = lines.size() - 1;
        while (index >= 0 && !wanted.test(lines.get(index))) {
            index--;
        }
        return index;
    }

    private static Optional<String> last(List<String> lines, Pattern kind) {
        return lines.reversed().stream()
                .filter(line -> kind.matcher(line).find())
                .findFirst();
    }

    static String shorten(String line) {
        StringBuilder said = new StringBuilder();
        Matcher field = FIELD.matcher(line);
        while (field.find()) {
            boolean repeated = field.group(1).endsWith("path") && line.indexOf(field.group(2), field.end()) >= 0;
            if (!repeated) {
                said.append(said.isEmpty() ? "" : ": ").append(field.group(2).replace("\\\"", "\""));
            }
        }
        return SecretLines.removedFromError(said.isEmpty() ? line.strip() : said.toString());
    }
}
