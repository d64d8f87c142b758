package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.LoopbackTunnel;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/** The port at a member's address, for a name that does not lead there from here. This machine reaches it without SSH. */
record AddressPort(String address, int number) implements LoopbackTunnel.FarEnd {

    private static final Duration TIMEOUT = EtcdSettings.Timeouts.DEFAULT.dial();

    @Override
    public LoopbackTunnel.Link open() throws IOException {
        Socket socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress(address, number), (int) TIMEOUT.toMillis());
        return new LoopbackTunnel.Link(socket.getInputStream(), socket.getOutputStream(), socket, () -> false);
    }

    @Override
    public Optional<Failure> problem() {
        return switch (PortState.of(address, number, TIMEOUT.dividedBy(4))) {
            case OPEN -> Optional.empty();
            case CLOSED -> Optional.of(PortState.refusal());
            case UNREACHABLE ->
                Optional.of(Failure.of(ExitCode.BAD_CONNECTION, "its address " + address + " cannot be reached"));
        };
    }
}
