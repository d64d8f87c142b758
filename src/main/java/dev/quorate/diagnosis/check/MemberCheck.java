package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** A check that looks at each member on its own. */
interface MemberCheck extends DoctorCheck {

    void check(MemberReadings member, Findings findings);

    @Override
    default void check(ExaminedCluster cluster, Findings findings) {
        cluster.members().forEach(member -> check(member, findings));
    }
}
