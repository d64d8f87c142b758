package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.etcd.EndpointStatus;
import dev.quorate.etcd.EndpointStatus.DowngradeInfo;
import dev.quorate.finding.Findings;

/** Finds a downgrade that was neither finished nor cancelled. */
final class DowngradeCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        cluster.members().stream()
                .flatMap(member -> member.status().stream())
                .map(EndpointStatus::storage)
                .flatMap(storage -> storage.downgrade().stream())
                .filter(DowngradeInfo::enabled)
                .findFirst()
                .ifPresent(info -> findings.note(
                        "a downgrade to " + info.target() + " is under way", "finish it, or downgrade cancel"));
    }
}
