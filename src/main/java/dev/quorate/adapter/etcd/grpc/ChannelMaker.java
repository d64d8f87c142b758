package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.concurrent.Daemons;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Creates channels that share one event loop, which is started with the first channel. */
final class ChannelMaker implements AutoCloseable {

    /** Large enough that one stream fills a fast link. */
    private static final int FLOW_CONTROL_WINDOW = 8 << 20;

    /** In bytes. With netty's 64 KiB, many TLS records of a snapshot arrive in two parts that must be joined. */
    private static final int MAX_READ_BYTES = 1 << 20;

    private static final String STAND_IN = "localhost";

    private static final int MAX_METADATA = 64 << 10;
    private static final long CLOSE_TIMEOUT_MILLIS = 500;

    private final EtcdSettings settings;
    private final TransportSecurity security;
    private final GatheringReads gathering = new GatheringReads();
    private final LinkDelay delay = new LinkDelay();
    private @Nullable EventLoopGroup eventLoop;

    ChannelMaker(EtcdSettings settings, TransportSecurity security) {
        this.settings = settings;
        this.security = security;
    }

    /** A channel to {@code endpoint}, not yet connected. */
    synchronized ManagedChannel open(Endpoint endpoint, Optional<Tunnels.Tunnel> tunnel) {
        Optional<SslContext> tls = security.forChannel(
                endpoint, tunnel.map(each -> each.serverName(endpoint)).or(() -> renamed(endpoint)));
        NettyStart.await();
        NettyChannelBuilder builder = to(endpoint, tunnel)
                .eventLoopGroup(eventLoop())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        settings.timeouts().dial().toMillis())
                .withOption(ChannelOption.RECVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(64, 2048, MAX_READ_BYTES))
                .directExecutor()
                .offloadExecutor(task -> Daemons.start("etcd handshake", task))
                .disableRetry()
                .proxyDetector(address -> null)
                .flowControlWindow(FLOW_CONTROL_WINDOW)
                .maxInboundMessageSize(answerBytes())
                .maxInboundMetadataSize(MAX_METADATA)
                .keepAliveTime(settings.keepAlive().time().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(settings.keepAlive().timeout().toMillis(), TimeUnit.MILLISECONDS);
        if (settings.limits().requestBytes() > 0) {
            builder.intercept(new RequestLimit(settings.limits().requestBytes()));
        }
        if (tls.isPresent()) {
            builder.sslContext(tls.get());
        } else {
            builder.usePlaintext();
        }
        return builder.build();
    }

    GatheringReads gathering() {
        return gathering;
    }

    /** The entrance of a tunnel accepts connections at once, so only its far end knows the distance. */
    void addRoundTrip(Duration throughTunnel) {
        if (throughTunnel.isPositive()) {
            delay.connected(throughTunnel);
        }
    }

    /** An operator who has shortened the dial timeout gets no more than that. */
    Duration allowance() {
        boolean shortened = settings.timeouts().dial().compareTo(EtcdSettings.Timeouts.DEFAULT.dial()) < 0;
        return shortened ? Duration.ZERO : delay.allowance();
    }

    /** How long a host may take to accept a connection. Until one has done so, they may all be far away. */
    Duration acceptTimeout() {
        Duration nearby = settings.timeouts().dial().dividedBy(8);
        return delay.isKnown() ? nearby.plus(allowance().dividedBy(2)) : nearby.multipliedBy(4);
    }

    private int answerBytes() {
        int limit = settings.limits().answerBytes();
        return limit > 0 ? limit : Integer.MAX_VALUE;
    }

    /**
     * Connects by host name where possible, so that all its addresses are tried. gRPC accepts only names that are valid
     * in a URI.
     */
    private NettyChannelBuilder to(Endpoint endpoint, Optional<Tunnels.Tunnel> tunnel) {
        if (tunnel.isPresent()) {
            return NettyChannelBuilder.forAddress(tunnel.get().entrance()).channelType(NioSocketChannel.class);
        }
        Optional<Path> socket = endpoint.socket();
        if (socket.isPresent()) {
            return NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket.get()))
                    .overrideAuthority(STAND_IN)
                    .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class);
        }
        String host = endpoint.host();
        NettyChannelBuilder builder = isInUris(host, endpoint.port())
                ? NettyChannelBuilder.forAddress(host, endpoint.port())
                : NettyChannelBuilder.forAddress(resolved(host, endpoint.port()))
                        .overrideAuthority(STAND_IN);
        return builder.channelFactory(delay::newSocket);
    }

    /** The host name, if the channel uses a different one instead. */
    private static Optional<String> renamed(Endpoint endpoint) {
        boolean own = endpoint.socket().isPresent() || isInUris(endpoint.host(), endpoint.port());
        return own ? Optional.empty() : Optional.of(endpoint.host());
    }

    /** Whether the host is valid in a URI. Some existing host names are not, for example those with an underscore. */
    private static boolean isInUris(String host, int port) {
        try {
            return new URI(null, null, host, port, null, null, null).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /**
     * The address of {@code host}. If the name does not resolve, an address that accepts no connection: the diagnosis
     * then reports the name.
     */
    private static InetSocketAddress resolved(String host, int port) {
        try {
            InetAddress address = InetAddress.getByName(host);
            InetAddress renamed = address instanceof Inet6Address zoned
                    ? Inet6Address.getByAddress(STAND_IN, zoned.getAddress(), zoned.getScopeId())
                    : InetAddress.getByAddress(STAND_IN, address.getAddress());
            return new InetSocketAddress(renamed, port);
        } catch (UnknownHostException e) {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        }
    }

    /** Stops the event loop. If its thread is still in a select when the JVM exits, the JVM waits 300 ms for it. */
    @Override
    public void close() {
        EventLoopGroup running;
        synchronized (this) {
            running = eventLoop;
        }
        if (running != null) {
            running.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly(CLOSE_TIMEOUT_MILLIS);
        }
    }

    /** Refuses to send requests larger than {@code bytes}. */
    private record RequestLimit(int bytes) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withMaxOutboundMessageSize(bytes));
        }
    }

    private EventLoopGroup eventLoop() {
        if (eventLoop == null) {
            eventLoop = new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("etcd", true), gathering.around(NioIoHandler.newFactory()));
        }
        return eventLoop;
    }
}
