package dev.quorate.adapter.etcd;

/** The result of a plain connection attempt to an endpoint. */
public enum PortState {
    OPEN,
    /** The host has refused the connection, so a call fails at once. */
    CLOSED,
    UNREACHABLE;

    public static PortState openIf(boolean accepted) {
        return accepted ? OPEN : UNREACHABLE;
    }
}
