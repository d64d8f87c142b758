package dev.quorate.feature.observe.doctor.check;

import dev.quorate.change.stages.CheckRepairable;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;

/** Finds members that Quorate could not replace or restore. */
final class RepairCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        CheckRepairable.problems(cluster.hosts().drift())
                .forEach(problem -> findings.warning(problem.member(), problem.what(), problem.remedy()));
    }
}
