package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.feature.observe.doctor.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.HashVerdict;
import dev.quorate.session.health.UncomparedMember;
import java.util.List;

/** Finds members with different data. etcd raises an alarm for it only if its own corruption checks are enabled. */
final class DataHashCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        switch (cluster.data().hashes().verdict()) {
            case HashVerdict.Same _ -> {}
            case HashVerdict.Different different -> report(different, cluster, findings);
            case HashVerdict.NotCompared(List<UncomparedMember> members) -> {
                for (UncomparedMember member : members) {
                    if (member.reason() == UncomparedMember.Reason.TIMED_OUT) {
                        findings.warning(
                                member.name(),
                                "its data was not compared with that of the other members: " + member.why(),
                                "run doctor again with a longer --command-timeout");
                    }
                }
            }
        }
    }

    private static void report(HashVerdict.Different different, ExaminedCluster cluster, Findings findings) {
        if (different.outvoted().isEmpty()) {
            findings.blocker("the members have different data at revision " + different.revision(), "recover");
        }
        for (MemberReadings member : cluster.members()) {
            if (member.state().endpoint().filter(different.outvoted()::contains).isPresent()) {
                findings.blocker(
                        member.name(),
                        "its data at revision " + different.revision() + " differs from that of the majority",
                        "recover");
            }
        }
    }
}
