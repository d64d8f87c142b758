package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.feature.observe.doctor.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberHashes;

/** Finds members with different data. etcd raises an alarm for it only if its own corruption checks are enabled. */
final class DataHashCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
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
