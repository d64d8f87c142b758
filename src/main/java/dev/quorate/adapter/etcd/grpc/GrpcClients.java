package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.RetiredMembers;

/** Creates clients that use gRPC. */
public final class GrpcClients implements EtcdClientFactory {

    /** Starts to load the transport on another thread, for a program that will connect soon. */
    public static void preload() {
        NettyStart.begin();
    }

    @Override
    public EtcdClient connect(EtcdSettings settings) {
        return new GrpcClient(settings, EndpointChoice.ANY);
    }

    @Override
    public EtcdClient connect(EtcdSettings settings, RetiredMembers retired) {
        return new GrpcClient(settings, new SameCluster(retired));
    }
}
