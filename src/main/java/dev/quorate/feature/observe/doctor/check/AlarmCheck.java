package dev.quorate.feature.observe.doctor.check;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;

/** Finds raised alarms. */
final class AlarmCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        if (cluster.state().alarms().contains(new Alarm(0, Alarm.Type.CORRUPT))) {
            findings.blocker("alarm CORRUPT: the data of the members differs", "recover");
        }
        for (MemberState member : cluster.state().members()) {
            for (Alarm alarm : cluster.state().alarmsOf(member)) {
                switch (alarm.type()) {
                    case CORRUPT ->
                        findings.blocker(
                                member.name(),
                                "alarm CORRUPT: its data differs from that of the others",
                                "endpoint hashkv --cluster shows the odd one: member replace NAME");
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
