package dev.quorate.backup.destination;

import java.util.Locale;
import java.util.Set;

/** Whether a snapshot equals the previous snapshot of its series plus the saved changes. */
public enum SelfCheckResult {
    PASSED,
    FAILED,
    /** The comparison was not made, or a file that it needs is missing or damaged. */
    UNKNOWN;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name of the file that records this result for {@code snapshot}. */
    public String fileName(SnapshotName snapshot) {
        return snapshot.text() + "." + text();
    }

    /** The result that the files {@code names} record for {@code snapshot}. */
    static SelfCheckResult recorded(SnapshotName snapshot, Set<String> names) {
        if (names.contains(FAILED.fileName(snapshot))) {
            return FAILED;
        }
        return names.contains(PASSED.fileName(snapshot)) ? PASSED : UNKNOWN;
    }

    /** This result as a sentence about {@code snapshot}. */
    public String describe(String snapshot) {
        return snapshot
                + switch (this) {
                    case PASSED -> " equals the previous snapshot plus the saved changes";
                    case FAILED -> " differs from the previous snapshot plus the saved changes";
                    case UNKNOWN -> " has not been compared with the previous snapshot plus the saved changes";
                };
    }
}
