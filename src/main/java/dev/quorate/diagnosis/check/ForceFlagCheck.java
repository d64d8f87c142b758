package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Finds {@code force-new-cluster} left in a configuration after a recovery. */
final class ForceFlagCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.machines().forEach((member, host) -> {
            for (String file : host.forcedBy()) {
                findings.blocker(
                        member,
                        file + " sets force-new-cluster, so the next restart will split the cluster",
                        "remove the setting and run systemctl daemon-reload before the member restarts");
            }
        });
    }
}
