package dev.quorate.feature.observe.doctor.check;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import java.util.stream.Collectors;

/** Finds known bugs of the versions in use. */
final class AdvisoryCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (Advisory advisory :
                Advisories.known().concerning(cluster.versions().keySet())) {
            String versions = cluster.versions().keySet().stream()
                    .filter(advisory::concerns)
                    .map(EtcdVersion::toString)
                    .collect(Collectors.joining(", "));
            String message = "etcd " + versions + ": " + advisory.what();
            String remedy = "upgrade to " + advisory.fixed() + " (" + advisory.source() + ")";
            if (advisory.severity().warns()) {
                findings.warning(message, remedy);
            } else {
                findings.note(message, remedy);
            }
        }
    }
}
