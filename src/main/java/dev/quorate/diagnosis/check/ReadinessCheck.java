package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Finds members whose own health checks fail. */
final class ReadinessCheck implements MemberCheck {

    @Override
    public void check(MemberReadings member, Findings findings) {
        member.readiness()
                .problem()
                .ifPresent(why ->
                        findings.warning(member.name(), "not ready: " + why, "run host logs --hosts " + member.name()));
    }
}
