package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Tunnels;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.Optional;

/**
 * Keeps the channel of one endpoint. After a failed connection the channel is closed, and replaced when it is needed again. gRPC
 * would keep connecting in the background, which fills etcd's log if etcd rejects the handshake. It would also wait for its
 * back-off, and would report the old failure until a new connection is established.
 */
final class EndpointChannel {

    private final Endpoint endpoint;
    private final ChannelMaker maker;
    private final Tunnels tunnels;
    private Optional<Tunnels.Tunnel> tunnel;
    private ManagedChannel channel;

    EndpointChannel(Endpoint endpoint, ChannelMaker maker, Tunnels tunnels) {
        this.endpoint = endpoint;
        this.maker = maker;
        this.tunnels = tunnels;
        this.tunnel = tunnels.to(endpoint);
        this.channel = watched(maker.open(endpoint, tunnel));
    }

    private static ManagedChannel watched(ManagedChannel opened) {
        closeOnFailure(opened);
        return opened;
    }

    private static void closeOnFailure(ManagedChannel watched) {
        ConnectivityState state = watched.getState(false);
        if (isFailure(state)) {
            watched.shutdown();
        } else {
            watched.notifyWhenStateChanged(state, () -> closeOnFailure(watched));
        }
    }

    static boolean isFailure(ConnectivityState state) {
        return state == ConnectivityState.TRANSIENT_FAILURE || state == ConnectivityState.SHUTDOWN;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Starts to connect unless connected, and runs {@code onChange} once when the connection's state changes. */
    synchronized ReadyChannel connecting(Runnable onChange) {
        ConnectivityState state = channel.getState(true);
        Optional<Tunnels.Tunnel> route = state == ConnectivityState.READY ? tunnel : tunnels.to(endpoint);
        if (isFailure(state) || !route.equals(tunnel)) {
            channel.shutdownNow();
            tunnel = route;
            channel = watched(maker.open(endpoint, tunnel));
            state = channel.getState(true);
        }
        channel.notifyWhenStateChanged(state, onChange);
        return new ReadyChannel(endpoint, channel);
    }

    synchronized boolean ready() {
        return channel.getState(false) == ConnectivityState.READY;
    }

    synchronized boolean failed() {
        return isFailure(channel.getState(false));
    }

    synchronized ReadyChannel current() {
        return new ReadyChannel(endpoint, channel);
    }

    /** Lets the next call open a new connection. Calls and streams that have begun keep the old one. */
    synchronized void reconnect() {
        channel.enterIdle();
    }

    synchronized void close() {
        channel.shutdownNow();
    }
}
