package dev.quorate.adapter.etcd;

import dev.quorate.base.failure.Failure;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Carries connections to endpoints that this machine cannot reach directly. */
@FunctionalInterface
public interface Tunnels {

    Tunnels NONE = _ -> Optional.empty();

    /** A local port whose connections lead to one endpoint. */
    interface Tunnel {

        InetSocketAddress entrance();

        /** Why the far end accepts no connection; empty if it does. The entrance accepts connections in both cases. */
        Optional<Failure> problem();

        default PortState state() {
            return PortState.openIf(problem().isEmpty());
        }

        /** The name that the server's certificate must have. */
        default String serverName(Endpoint endpoint) {
            return endpoint.host();
        }
    }

    /** Empty if {@code endpoint} is reached directly. */
    Optional<Tunnel> to(Endpoint endpoint);

    /** The settings that a client uses in place of those it was given, and its own tunnels. */
    record Prepared(EtcdSettings settings, Tunnels tunnels) {}

    /** Called once for each client, before its first connection. */
    default Prepared prepare(EtcdSettings settings) {
        return new Prepared(settings, this);
    }

    /** The texts of TLS files that came with the route and are not on this machine, by their names in the settings. */
    default Map<Path, String> files() {
        return Map.of();
    }

    /** Waits for the tunnels that are being opened, and returns whether one was opened after {@code time} of {@link System#nanoTime}. */
    default boolean openedAfter(long time) throws InterruptedException {
        return false;
    }

    default TunnelFallback fallback() {
        return TunnelFallback.NONE;
    }
}
