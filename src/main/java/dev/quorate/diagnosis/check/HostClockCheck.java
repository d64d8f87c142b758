package dev.quorate.diagnosis.check;

import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;

/** Finds hosts whose clock differs from this machine's. */
final class HostClockCheck implements DoctorCheck {

    private static final String REMEDY =
            "synchronize the clocks of the host and this machine: timedatectl set-ntp true";

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.machines().forEach((member, host) -> {
            if (host.clockWrong()) {
                findings.add(
                        host.clockFarOff() ? Severity.BLOCKER : Severity.WARNING,
                        member,
                        "the clock of %s is %s %s"
                                .formatted(
                                        member,
                                        DurationText.rough(host.ahead().abs()),
                                        host.ahead().isNegative() ? "behind" : "ahead"),
                        REMEDY);
            }
        });
    }
}
