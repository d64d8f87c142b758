package dev.quorate.feature.admin.space;

import dev.quorate.kernel.output.Report;
import java.util.Comparator;
import java.util.List;

/**
 * Explains what filled the databases, judging by how much space the compaction freed.
 *
 * @param before the databases before the recovery
 * @param after the databases now
 */
record RecoveredSpace(List<MemberSpace> before, List<MemberSpace> after) {

    /** If the current values take at least this percentage of the quota, the database will soon be full again. */
    private static final double MUCH = 50;

    String text() {
        MemberSpace now = largest(after);
        long history = largest(before).used() - now.used();
        // An earlier run that was interrupted may have removed the old revisions already.
        String taken = (history > 0 ? "the compaction freed " + MemberSpace.sizeText(history) + ", and " : "")
                + "the database now uses " + MemberSpace.sizeText(now.used());
        if (isMostlyFull()) {
            return taken + "; the database will soon be full again unless you delete keys or increase"
                    + " quota-backend-bytes on every member";
        }
        return taken
                + "; old revisions will fill the database again unless they are compacted in time: set auto-compaction-retention (for example to 1h, with auto-compaction-mode=periodic), or lower it if it is set already; the mode revision compacts only every 5 minutes";
    }

    /** @param diagnosisFollows which says whether auto-compaction is missing */
    Report report(boolean diagnosisFollows) {
        Report report = Report.of("The database now uses %s (was %s), with all current keys."
                .formatted(
                        MemberSpace.sizeText(largest(after).used()),
                        MemberSpace.sizeText(largest(before).used())));
        if (isMostlyFull()) {
            return report.next(
                    "delete keys ('space' shows the largest) or increase quota-backend-bytes, or it will soon be full again");
        }
        return diagnosisFollows
                ? report
                : report.next("set or lower auto-compaction-retention, or old revisions will fill the database again");
    }

    private boolean isMostlyFull() {
        return largest(after).full().filter(percent -> percent >= MUCH).isPresent();
    }

    private static MemberSpace largest(List<MemberSpace> members) {
        return members.stream().max(Comparator.comparingLong(MemberSpace::used)).orElseThrow();
    }
}
