package dev.quorate.diagnosis.check;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;

/** Finds units, configurations, certificates and programs that differ from the cluster file. */
final class DriftCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.report(HostFact.Kind.EXPOSED_SECRET, Severity.BLOCKER, findings);
        cluster.report(HostFact.Kind.DRIFT, Severity.WARNING, findings);
    }
}
