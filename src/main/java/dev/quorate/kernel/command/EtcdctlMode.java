package dev.quorate.kernel.command;

import java.util.Map;

/** Whether the program stands in for etcdctl. It then behaves at a terminal as etcdctl does, which is as in a pipe. */
public final class EtcdctlMode {

    public static final String VARIABLE = "QUORATE_AS_ETCDCTL";

    private EtcdctlMode() {}

    public static boolean isOn(Map<String, String> environment) {
        return "1".equals(environment.get(VARIABLE));
    }
}
