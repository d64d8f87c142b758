package dev.quorate.feature.admin.maintenance;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import java.util.List;

/** Reports which alarms were disarmed, with the names of their members, in addition to etcdctl's own output. */
record DisarmedAlarms(List<Alarm> alarms, EtcdClient client) {

    void report(Invocation invocation) {
        if (alarms.isEmpty()) {
            invocation.note("no alarm was active");
            return;
        }
        List<Member> members = members();
        for (Alarm alarm : alarms) {
            invocation.note("disarmed " + alarm.type() + " on " + name(alarm, members));
        }
    }

    /** Empty if the members cannot be listed: the alarms are disarmed anyway. */
    private List<Member> members() {
        try {
            return client.membership().list(false).members();
        } catch (OperatorException unknown) {
            return List.of();
        }
    }

    private static String name(Alarm alarm, List<Member> members) {
        String id = Long.toHexString(alarm.memberId());
        return members.stream()
                .filter(member -> member.id() == alarm.memberId() && member.started())
                .map(member -> member.name() + " (" + id + ")")
                .findFirst()
                .orElse("member " + id);
    }
}
