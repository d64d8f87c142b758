package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.plan.StepState;

/** Finds hosts whose clock differs from this machine's. */
final class HostClockCheck implements DoctorCheck {

    private static final String REMEDY = "synchronize the host and this machine: timedatectl set-ntp true";

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.hosts().answers().forEach((member, host) -> {
            if (host.clock() instanceof StepState.Blocked wrong) {
                findings.blocker(member, wrong.reason(), REMEDY);
            } else if (host.clock() instanceof StepState.Done done) {
                done.warnings().forEach(warning -> findings.warning(member, warning, REMEDY));
            }
        });
    }
}
