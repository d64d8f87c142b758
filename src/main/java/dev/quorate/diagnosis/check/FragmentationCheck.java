package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.ByteSize;

/** Finds large databases that are mostly free pages (alert {@code etcdDatabaseHighFragmentationRatio}). */
final class FragmentationCheck implements MemberCheck {

    private static final long WORTH_DEFRAGMENTING = 100L << 20;

    @Override
    public void check(MemberReadings member, Findings findings) {
        member.status()
                .filter(status -> status.dbSizeInUse() > 0
                        && status.dbSize() - status.dbSizeInUse() > WORTH_DEFRAGMENTING
                        && status.dbSizeInUse() * 2 < status.dbSize())
                .ifPresent(status -> findings.add(
                        status.dbSizeInUse() > WORTH_DEFRAGMENTING ? Severity.WARNING : Severity.NOTE,
                        member.name(),
                        "the database is fragmented: only " + ByteSize.text(status.dbSizeInUse()) + " of "
                                + ByteSize.text(status.dbSize()) + " is in use",
                        "run 'defrag --rolling' at a time with few writes"));
    }
}
