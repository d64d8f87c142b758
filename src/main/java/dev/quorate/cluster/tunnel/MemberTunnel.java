package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackTunnel;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A local port that leads to one port of a member. */
final class MemberTunnel implements Tunnels.Tunnel, AutoCloseable {

    private final HostedPort port;
    private final LoopbackTunnel entrance;

    MemberTunnel(HostedPort port) {
        this.port = port;
        this.entrance = new LoopbackTunnel(port.address() + ":" + port.number(), port);
    }

    @Override
    public InetSocketAddress entrance() {
        return entrance.entrance();
    }

    @Override
    public Optional<Failure> problem() {
        return entrance.problem();
    }

    @Override
    public PortState state() {
        try {
            return port.state();
        } catch (OperatorException _) {
            return PortState.UNREACHABLE;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    @Override
    public String serverName(Endpoint endpoint) {
        return port.serverName();
    }

    @Override
    public void close() {
        entrance.close();
    }
}
