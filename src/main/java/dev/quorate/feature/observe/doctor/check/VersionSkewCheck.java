package dev.quorate.feature.observe.doctor.check;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds members that run different versions. */
final class VersionSkewCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        Map<EtcdVersion, List<String>> members = cluster.versions();
        if (members.size() > 1) {
            findings.warning(
                    "members run different versions: "
                            + members.entrySet().stream()
                                    .map(entry -> entry.getKey() + " at " + String.join(", ", entry.getValue()))
                                    .collect(Collectors.joining("; ")),
                    "recover");
        }
    }
}
