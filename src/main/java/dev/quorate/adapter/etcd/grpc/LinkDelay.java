package dev.quorate.adapter.etcd.grpc;

import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Learns how far away a cluster is from the time that its TCP connections take. The kernel of a host accepts them, so a busy
 * member does not look distant.
 */
final class LinkDelay {

    /** The default timeouts have room for shorter round trips. */
    private static final Duration MIN_ROUND_TRIP = Duration.ofMillis(80);

    /** A connection that took longer has probably lost a packet. */
    private static final Duration MAX_ROUND_TRIP = Duration.ofMillis(600);

    /** A first call takes four round trips, and each lost packet about three more. */
    private static final int ROUND_TRIPS = 10;

    private final AtomicLong fastestNanos = new AtomicLong(Long.MAX_VALUE);

    /** The time to add to a timeout; zero for a cluster nearby, and until a connection has been accepted. */
    Duration allowance() {
        long fastest = fastestNanos.get();
        if (!isKnown() || fastest < MIN_ROUND_TRIP.toNanos()) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(Math.min(fastest, MAX_ROUND_TRIP.toNanos())).multipliedBy(ROUND_TRIPS);
    }

    boolean isKnown() {
        return fastestNanos.get() != Long.MAX_VALUE;
    }

    void connected(Duration took) {
        fastestNanos.accumulateAndGet(took.toNanos(), Math::min);
    }

    /** A socket that reports how long it took to connect. On loopback, that would only measure the load of this machine. */
    NioSocketChannel newSocket() {
        return new NioSocketChannel() {
            private long begun;

            @Override
            protected boolean doConnect(SocketAddress remote, SocketAddress local) throws Exception {
                boolean finished = super.doConnect(remote, local);
                begun = System.nanoTime();
                return finished;
            }

            @Override
            protected void doFinishConnect() throws Exception {
                super.doFinishConnect();
                boolean loopback = remoteAddress0() instanceof InetSocketAddress remote
                        && remote.getAddress().isLoopbackAddress();
                connected(loopback ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - begun));
            }
        };
    }
}
