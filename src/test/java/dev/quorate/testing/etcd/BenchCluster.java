package dev.quorate.testing.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** The connections of the writers of {@code scripts/bench} to one cluster. They use gRPC and none of our code. */
final class BenchCluster {

    /** One thread sends and receives, which leaves the most processor time to the members. */
    static final EventLoopGroup LOOP =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("load", true), NioIoHandler.newFactory());

    private final List<ManagedChannel> channels = new ArrayList<>();

    /** @param pki has {@code ca.crt}, {@code client.crt} and {@code client.key}, for endpoints with TLS */
    BenchCluster(String endpoints, File pki) throws IOException {
        for (String endpoint : endpoints.split(",", -1)) {
            channels.add(connect(URI.create(endpoint), pki));
        }
    }

    private static ManagedChannel connect(URI endpoint, File pki) throws IOException {
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(endpoint.getHost(), endpoint.getPort())
                .eventLoopGroup(LOOP)
                .channelType(NioSocketChannel.class)
                .disableRetry()
                .directExecutor();
        if (endpoint.getScheme().equals("http")) {
            return channel.usePlaintext().build();
        }
        return channel.sslContext(GrpcSslContexts.forClient()
                        .trustManager(new File(pki, "ca.crt"))
                        .keyManager(new File(pki, "client.crt"), new File(pki, "client.key"))
                        .build())
                .build();
    }

    /** The members take turns. */
    ManagedChannel channel(int number) {
        return channels.get(number % channels.size());
    }

    /** The value is {@code number} with 256 digits. */
    static PutRequest put(String key, int number) {
        String digits = Integer.toString(number);
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8("0".repeat(256 - digits.length()) + digits))
                .build();
    }
}
