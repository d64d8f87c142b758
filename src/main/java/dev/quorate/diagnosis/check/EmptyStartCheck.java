package dev.quorate.diagnosis.check;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;

/** Finds members that would create an empty cluster if they started without their data. */
final class EmptyStartCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.UNGUARDED, Severity.WARNING, findings);
        cluster.report(HostFact.Kind.GUARD_REFUSED, Severity.NOTE, findings);
    }
}
