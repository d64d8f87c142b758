package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.function.Supplier;

/**
 * Keeps the channel of one endpoint. After a failed connection the channel is replaced when it is needed again: gRPC
 * would first wait for its back-off, and would report the old failure until a new connection is established.
 */
final class EndpointChannel {

    private final Endpoint endpoint;
    private final Supplier<ManagedChannel> maker;
    private ManagedChannel channel;

    EndpointChannel(Endpoint endpoint, Supplier<ManagedChannel> maker) {
        this.endpoint = endpoint;
        this.maker = maker;
        this.channel = maker.get();
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Starts to connect unless connected, and runs {@code onChange} once when the connection's state changes. */
    synchronized ReadyChannel connecting(Runnable onChange) {
        ConnectivityState state = channel.getState(true);
        if (state == ConnectivityState.TRANSIENT_FAILURE || state == ConnectivityState.SHUTDOWN) {
            channel.shutdownNow();
            channel = maker.get();
            state = channel.getState(true);
        }
        channel.notifyWhenStateChanged(state, onChange);
        return new ReadyChannel(endpoint, channel);
    }

    synchronized boolean ready() {
        return channel.getState(false) == ConnectivityState.READY;
    }

    synchronized boolean failed() {
        return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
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
