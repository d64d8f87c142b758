package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.doctor.reading.MemberReadings;
import dev.quorate.finding.Findings;
import dev.quorate.health.MemberHashes;

/** Finds members with different data. etcd raises an alarm for it only if its own corruption checks are enabled. */
final class DataHashCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        MemberHashes hashes = cluster.data().hashes();
        if (hashes.differ() && hashes.outvoted().isEmpty()) {
            findings.blocker("the members have different data at revision " + hashes.differingRevision(), "recover");
        }
        for (MemberReadings member : cluster.members()) {
            if (member.state().endpoint().filter(hashes.outvoted()::contains).isPresent()) {
                findings.blocker(
                        member.name(),
                        "its data at revision " + hashes.differingRevision() + " differs from that of the majority",
                        "recover");
            }
        }
    }
}
