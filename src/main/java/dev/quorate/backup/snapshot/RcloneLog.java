package dev.quorate.backup.snapshot;

import dev.quorate.base.failure.Excerpt;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads why rclone failed. It logs a failure several times, each time over several lines and with the IDs of the request. */
final class RcloneLog {

    private static final Pattern ENTRY_START =
            Pattern.compile("^\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d\\S* (?:[A-Z]+ ?: )?", Pattern.MULTILINE);
    private static final Pattern OPERATION = Pattern.compile(
            "^Failed to (?:create file system for \"[^\"]*\"|\\w+(?: with \\d+ errors: last error was)?): ");
    private static final Pattern REQUEST_ID = Pattern.compile("(?i), (?:request|host) ?id: [^\\s,]*");
    private static final Pattern ONLY_COUNTS = Pattern.compile("failed to delete \\d+ files$");

    private static final Pattern UNDECRYPTABLE =
            Pattern.compile("\\S{22,}: Skipping undecryptable (?:file|dir) name: (?i:bad PKCS#7)");

    private static final Pattern FAILED_FILE = Pattern.compile(
            "(?s)(?!Failed to )(.+?)(?:\\.\\w{8}\\.partial)?: (?:Failed to copy: |(?=corrupted on transfer))(.*)");

    /** What the remotes crypt and compress say about a file that was cut off or changed. */
    private static final Pattern DAMAGE = Pattern.compile(
            "(?:unexpected EOF|failed to authenticate decrypted block.*|file is too short to be encrypted|file has truncated block header"
                    + "|not an encrypted file.*|gzip: invalid \\w+|flate: corrupt input.*|sizes differ .*)$");

    /** A cause may quote the whole answer of a server. */
    private static final int MAX_CAUSE_LENGTH = 500;

    private RcloneLog() {}

    /** The last cause in {@code log}, on one line; empty if it names none. */
    static String cause(String log) {
        return ENTRY_START
                .splitAsStream(log)
                .map(entry -> REQUEST_ID
                        .matcher(entry)
                        .replaceAll("")
                        .replaceAll("\\s+", " ")
                        .strip())
                .filter(entry -> !entry.isEmpty() && !ONLY_COUNTS.matcher(entry).find())
                .reduce((_, later) -> later)
                .map(entry -> Excerpt.within(OPERATION.matcher(entry).replaceFirst(""), MAX_CAUSE_LENGTH))
                .orElse("");
    }

    /** The files that a copy found damaged, each with a text to follow its name. Empty if anything else has failed too. */
    static Map<String, String> damagedFiles(String log) {
        Map<String, String> damaged = new TreeMap<>();
        for (String entry : ENTRY_START.split(log)) {
            Matcher file = FAILED_FILE.matcher(entry.strip());
            if (file.matches()) {
                Matcher damage = DAMAGE.matcher(file.group(2));
                if (!damage.find()) {
                    return Map.of();
                }
                damaged.put(file.group(1), "is probably truncated or damaged (rclone: " + damage.group() + ")");
            }
        }
        return DAMAGE.matcher(cause(log)).find() ? damaged : Map.of();
    }

    static boolean lacksBucket(String log) {
        return log.contains("NoSuchBucket");
    }

    /** The number of names in a debug log that have the form of encrypted names, but that crypt could not decrypt. */
    static long undecryptableNames(String log) {
        return UNDECRYPTABLE.matcher(log).results().count();
    }
}
