package dev.quorate.model.spec;

import java.util.List;

/**
 * Who may connect to a member. Members may always connect to each other.
 *
 * @param clients addresses or networks that may reach the client port; {@code any} for everyone
 * @param peers other addresses or networks that may reach the peer port
 * @param metrics addresses or networks that may reach the metrics port, if there is one; over http it requires no certificate
 */
public record FirewallSpec(Kind kind, List<String> clients, List<String> peers, List<String> metrics) {

    /** The firewall that enforces the rules on the host. */
    public enum Kind {
        /** No rules are set. */
        NONE,
        UFW,
        FIREWALLD
    }

    public static final FirewallSpec NONE = new FirewallSpec(Kind.NONE, List.of(), List.of(), List.of());

    public FirewallSpec {
        clients = List.copyOf(clients);
        peers = List.copyOf(peers);
        metrics = List.copyOf(metrics);
    }
}
