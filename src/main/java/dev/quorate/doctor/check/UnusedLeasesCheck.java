package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;

/** Finds clients that grant leases without using or revoking them. */
final class UnusedLeasesCheck implements DoctorCheck {

    private static final int MANY = 1000;

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        cluster.data()
                .leases()
                .filter(leases -> leases.all() >= MANY && 2 * leases.unused() > leases.looked())
                .ifPresent(leases -> findings.warning(
                        "there are " + leases.text(), "find the client that grants them; lease list shows them"));
    }
}
