package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Warns if no backup is known. It cannot see backups made by other tools, so this is never a blocker. */
final class MissingBackupCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        // A continuous backup that cannot be read is unknown, and has a finding of its own.
        if (cluster.backups().isEmpty() && cluster.continuous().isEmpty()) {
            findings.warning(
                    "no snapshot or continuous backup of this cluster was found",
                    "run 'snapshot save', or 'snapshot schedule'; if another tool creates the backups, add"
                            + " --mute no-backup");
        }
    }
}
