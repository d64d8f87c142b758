package dev.quorate.adapter.etcd;

import java.util.List;

/** The active alarms, or those just disarmed. */
public record AlarmList(ResponseHeader header, List<Alarm> alarms) {
    public AlarmList {
        alarms = List.copyOf(alarms);
    }
}
