package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Finds files that fill a data directory and are not part of etcd's data. */
final class StrayFilesCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.machines()
                .forEach((member, host) -> host.strayFiles()
                        .finding()
                        .ifPresent(text -> findings.warning(
                                member, text, "move them to another disk, or delete those that you no longer need")));
    }
}
