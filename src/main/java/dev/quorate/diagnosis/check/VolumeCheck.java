package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;
import java.nio.file.Path;

/** Finds containers whose data is deleted together with them. */
final class VolumeCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.hosts().answers().forEach((member, host) -> {
            for (Path directory : host.withoutVolume()) {
                findings.warning(
                        member,
                        directory
                                + " is not on a volume, so the data will be lost when the container is removed or recreated",
                        "save a snapshot, give the container a volume for that directory, adopt the cluster again and restore the snapshot");
            }
        });
    }
}
