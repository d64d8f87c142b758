package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import java.util.Locale;

/**
 * The status of a sandbox member, taken from its process and not from etcd.
 *
 * @param dataSize size of its data directory in bytes
 */
record MemberStatus(String name, ServiceStatus service, String clientUrl, String peerUrl, long dataSize) {

    static String word(State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    String state() {
        return word(service.state());
    }
}
