package dev.quorate.feature.observe.doctor.check;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;

/** Finds raised alarms. */
final class AlarmCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (Alarm alarm : cluster.state().alarms()) {
            if (alarm.equals(new Alarm(0, Alarm.Type.CORRUPT))) {
                findings.blocker("alarm CORRUPT: the data of the members differs", "recover");
            } else if (cluster.state().members().stream()
                    .noneMatch(member -> member.member().id() == alarm.memberId())) {
                findings.blocker(
                        "alarm %s of member %x, which is not listed: the cluster refuses writes"
                                .formatted(alarm.type(), alarm.memberId()),
                        "recover");
            }
        }
        for (MemberState member : cluster.state().members()) {
            for (Alarm alarm : cluster.state().alarmsOf(member)) {
                switch (alarm.type()) {
                    case CORRUPT ->
                        findings.blocker(
                                member.name(), "alarm CORRUPT: its data differs from that of the others", "recover");
                    default ->
                        findings.blocker(
                                member.name(),
                                "alarm " + alarm.type() + ": the cluster refuses writes",
                                "space recover");
                }
            }
        }
    }
}
