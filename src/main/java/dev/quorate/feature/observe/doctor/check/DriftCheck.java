package dev.quorate.feature.observe.doctor.check;

import dev.quorate.change.stages.CheckRepairable;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;

/** Finds units, configurations, certificates and programs that differ from the cluster file. */
final class DriftCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (StepOutcome outcome : cluster.hosts().drift()) {
            String member = outcome.step().target();
            if (outcome.step() instanceof UnfinishedTlsSwitch) {
                findings.warning("the switch to TLS is not finished", "to continue it, run 'cluster up'");
            } else if (outcome.failure().isPresent()
                    && !(outcome.step() instanceof CheckRepairable)
                    && !EmptyStartCheck.isRefusedGuard(outcome)) {
                findings.warning(member, outcome.failure().get().failure().what(), "run cluster drift");
            } else if (outcome.before() instanceof StepState.Needed needed && !EmptyStartCheck.isGuard(outcome)) {
                Severity severity = outcome.step().exposesSecrets() ? Severity.BLOCKER : Severity.WARNING;
                findings.add(
                        severity,
                        member,
                        "the host differs from the cluster file: " + needed.why(),
                        "run 'cluster drift' to see the differences, and 'cluster up' to apply the cluster file");
            } else if (outcome.before() instanceof StepState.Done done && done.differs()) {
                done.warnings().forEach(warning -> findings.warning(member, warning, "run cluster drift"));
            }
        }
    }
}
