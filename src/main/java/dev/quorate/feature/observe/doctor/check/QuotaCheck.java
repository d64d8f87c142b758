package dev.quorate.feature.observe.doctor.check;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.feature.observe.doctor.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.output.ByteSize;

/** Finds databases that are nearly full (alert {@code etcdDatabaseQuotaLowSpace}). */
final class QuotaCheck implements DoctorCheck {

    private static final double FULL = 0.95;

    private static final double NEARLY_FULL = 0.80;

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            long size = member.status().map(EndpointStatus::dbSize).orElse(0L);
            long quota = member.quota().orElse(Long.MAX_VALUE);
            String message = "its database is " + 100 * size / quota + " % full: " + ByteSize.text(size) + " of "
                    + ByteSize.text(quota);
            String remedy = "space recover; or raise quota-backend-bytes";
            if (size > FULL * quota) {
                findings.blocker(member.name(), message, remedy);
            } else if (size > NEARLY_FULL * quota) {
                findings.warning(member.name(), message, remedy);
            }
        }
    }
}
