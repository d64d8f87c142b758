package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;

/** Finds a recovery that was begun on this machine and not completed. */
final class InterruptedRecoveryCheck implements DoctorCheck {
    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        if (cluster.interruptedRecovery()) {
            findings.warning(
                    "a recovery of this cluster was interrupted",
                    "run recover before any other repair: it shows how to continue");
        }
    }
}
