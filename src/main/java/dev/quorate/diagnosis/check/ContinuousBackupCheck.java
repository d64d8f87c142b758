package dev.quorate.diagnosis.check;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.output.Quoting;

/** Shows how far each continuous backup is, and finds those that have stopped. */
final class ContinuousBackupCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (BackupProgress backup : cluster.continuous()) {
            if (backup.problem().isPresent()) {
                findings.blocker(backup.text(), backup.remedy());
            } else {
                findings.note(
                        backup.text(),
                        "to verify that it can be restored, run snapshot drill " + Quoting.of(backup.destination()));
            }
        }
    }
}
