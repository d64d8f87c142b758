package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Finds clients that grant leases without using or revoking them. */
final class UnusedLeasesCheck implements DoctorCheck {

    private static final int MANY = 1000;

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.store()
                .leases()
                .filter(leases -> leases.all() >= MANY && 2 * leases.unused() > leases.looked())
                .ifPresent(leases -> findings.warning(
                        "there are " + leases.text(),
                        "find the client that creates the leases; to see them, run lease list"));
    }
}
