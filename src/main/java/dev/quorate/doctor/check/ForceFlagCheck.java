package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;

/** Finds {@code force-new-cluster} left in a configuration after a recovery. */
final class ForceFlagCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        cluster.hosts().answers().forEach((member, host) -> {
            for (String file : host.forceFlagFiles()) {
                findings.blocker(
                        member,
                        file + " sets force-new-cluster: the next start splits the cluster",
                        "remove the setting and run systemctl daemon-reload before the member restarts");
            }
        });
    }
}
