package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.etcd.EtcdVersion;
import dev.quorate.finding.Findings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds members that run different versions. */
final class VersionSkewCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        Map<EtcdVersion, List<String>> members = cluster.versions();
        if (members.size() > 1) {
            findings.note(
                    "members run different versions: "
                            + members.entrySet().stream()
                                    .map(entry -> entry.getKey() + " at " + String.join(", ", entry.getValue()))
                                    .collect(Collectors.joining("; ")),
                    "finish the upgrade");
        }
    }
}
