package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Finds a downgrade that was neither finished nor cancelled. */
final class DowngradeCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.state()
                .downgradeTarget()
                .ifPresent(target -> findings.note(
                        "a downgrade to " + target + " is in progress",
                        "finish the downgrade, or run downgrade cancel"));
    }
}
