package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.PagePorts;
import dev.quorate.adapter.etcd.RetiredMembers;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.reading.ReadScope;

/** Creates clients that use gRPC. */
public record GrpcClients(Tunnels tunnels, PagePorts ports) implements EtcdClientFactory {

    public GrpcClients() {
        this(Tunnels.NONE, PagePorts.NONE);
    }

    @Override
    public EtcdClientFactory through(Tunnels others) {
        return new GrpcClients(others, ports);
    }

    @Override
    public EtcdClientFactory withPagePorts(PagePorts others) {
        return new GrpcClients(tunnels, others);
    }

    @Override
    public EtcdClientFactory sharing() {
        return ReadScope.current()
                .map(scope -> scope.value(this, SharedChannels.class, () -> new SharedChannels(this)))
                .map(EtcdClientFactory.class::cast)
                .orElse(this);
    }

    /** Starts to load the transport on another thread, for a program that will connect soon. */
    public static void preload() {
        NettyStart.begin();
    }

    @Override
    public EtcdClient connect(EtcdSettings settings) {
        return connect(settings, new ProbedCluster());
    }

    @Override
    public EtcdClient connect(EtcdSettings settings, RetiredMembers retired) {
        return connect(settings, new SameCluster(retired));
    }

    private EtcdClient connect(EtcdSettings settings, EndpointChoice choice) {
        Tunnels.Prepared prepared = tunnels.prepare(settings);
        return GrpcClient.open(prepared.settings(), choice, prepared.tunnels(), ports);
    }
}
