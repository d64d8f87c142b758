package dev.quorate.diagnosis.check;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;

/** Finds members that Quorate could not replace or restore. */
final class RepairCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.UNREPAIRABLE, Severity.WARNING, findings);
    }
}
