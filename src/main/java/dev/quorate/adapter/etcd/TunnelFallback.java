package dev.quorate.adapter.etcd;

import dev.quorate.base.failure.Failure;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Switches a client to tunnels where it cannot connect directly. The client reports its attempts, so a direct one costs nothing more. */
public interface TunnelFallback {

    /** For a client whose routes never change. */
    TunnelFallback NONE = new TunnelFallback() {};

    /** The local port that leads to {@code endpoint} through its host; empty unless the client has fallen back on that. */
    default Optional<InetSocketAddress> entrance(Endpoint endpoint) {
        return Optional.empty();
    }

    /** Like {@link #entrance}, but also if the client connects directly; empty if the member has no host, or tunnels are off. */
    default Optional<InetSocketAddress> entranceFromHost(Endpoint endpoint) {
        return entrance(endpoint);
    }

    /** Logs in to the hosts that carry {@code endpoints}. Returns when one endpoint can be tried, or all logins have failed. */
    default void logIn(List<Endpoint> endpoints) throws InterruptedException {}

    default void connected(Endpoint endpoint) {}

    /** Begins to search for other routes to endpoints that were not ready in time. */
    default void failed(List<Endpoint> endpoints) {}

    /** Waits for the searches that {@link #failed} has begun, unless the members are probably just down. */
    default void awaitRoute(List<Endpoint> endpoints) throws InterruptedException {}

    /** Searches even if other members are reached directly, because these are known to be alive. Returns whether a route is new. */
    default boolean search(List<Endpoint> endpoints) throws InterruptedException {
        return false;
    }

    /** False only if the SSH port of the host of {@code endpoint} does not accept a connection within {@code timeout}. */
    default boolean mayLogIn(Endpoint endpoint, Duration timeout) throws InterruptedException {
        return true;
    }

    /** See {@link EtcdClient#obstacleTo}. */
    default Optional<Failure> obstacleTo(Endpoint endpoint) throws InterruptedException {
        return Optional.empty();
    }

    /** Why the host of {@code endpoint} was no way around a failed direct connection; empty if it was not needed or not tried. */
    default Optional<Failure> failure(Endpoint endpoint) {
        return Optional.empty();
    }

    /** The shortest time that a host has taken to open a connection; zero if none has. */
    default Duration roundTrip() {
        return Duration.ZERO;
    }
}
