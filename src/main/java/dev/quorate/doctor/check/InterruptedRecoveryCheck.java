package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;

/** Finds a recovery that was begun on this machine and not completed. */
final class InterruptedRecoveryCheck implements DoctorCheck {
    @Override
    public void check(LivingCluster cluster, Findings findings) {
        if (cluster.interruptedRecovery()) {
            findings.warning(
                    "a recovery of this cluster was interrupted",
                    "run recover before any other repair: it shows how to continue");
        }
    }

    @Override
    public boolean explainsOthers() {
        return true;
    }
}
