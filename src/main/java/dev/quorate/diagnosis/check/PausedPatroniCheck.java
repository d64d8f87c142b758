package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.clients.SeenApplication;

/** Finds a Patroni that is paused, as it is after a recovery until the operator resumes it. */
final class PausedPatroniCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.store().applications().applications().stream()
                .filter(SeenApplication::paused)
                .forEach(
                        patroni -> findings.warning(
                                patroni.described() + " is paused, so it does not fail over",
                                "check with 'patronictl list' that the right node runs as the primary, then run 'patronictl resume --wait'"));
    }
}
