package dev.quorate.cluster.clients;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.model.application.Application;
import java.util.List;
import java.util.Optional;

/** Something that an operation changes, and that clients notice or must follow. */
public sealed interface ClientChange permits AddressChange, TrustChange, SchemeChange, LimitChange, ServiceOutage {

    /** What clients will notice and what they must do, as sentences. */
    List<String> effect();

    /** What {@code application} needs in particular, as sentences that follow its name; empty if it needs nothing. */
    Optional<String> advice(Application application);

    /** Whether it takes away a way in that clients may have no other for. The operator is then shown who is connected. */
    boolean endsOldAccess();

    /** Whether a member that has the change may refuse a client that it has served. */
    default boolean mayRefuseClients() {
        return endsOldAccess();
    }

    /** Whether an application that discovers members can follow the change by itself, if it is given the time. */
    default boolean isDiscoverable() {
        return false;
    }

    /** Whether it is worth a notice even if no application is recognized. If not, the plan already says what matters. */
    default boolean concernsEveryClient() {
        return true;
    }

    /** Called when the operator has agreed, before the first change. */
    default void begin(ClusterDirectory directory) {}
}
