package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.V2Keys;

/** Finds keys of the v2 API, which no snapshot contains. */
final class V2KeysCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.store().v2Keys().finding().ifPresent(text -> findings.warning(text, V2Keys.REMEDY));
    }
}
