package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.reading.ReadScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The connections that the previews and the steps of one command share. Each client still keeps to its own endpoints, and has its own login. */
final class SharedChannels implements EtcdClientFactory, ReadScope.Resource {

    /** A firewall may drop an idle connection unnoticed while the operator reads a plan. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final GrpcClients clients;
    private final Map<Key, Use> latest = new HashMap<>();
    private final List<Channels> opened = new ArrayList<>();

    /** @param files their contents, because a plan can replace them */
    private record Key(EtcdSettings settings, List<Bytes> files) {}

    private record Use(Channels owner, long nanos) {}

    SharedChannels(GrpcClients clients) {
        this.clients = clients;
    }

    /** Inside Kubernetes, the route and the certificates depend on the endpoints. */
    @Override
    public EtcdClient connect(EtcdSettings settings) {
        Optional<List<Bytes>> files =
                settings.route().isPresent() ? Optional.empty() : settings.tls().contents();
        if (files.isEmpty()) {
            return clients.connect(settings);
        }
        Tunnels.Prepared prepared = clients.tunnels().prepare(settings);
        Channels owner = owner(new Key(prepared.settings().withEndpoints(List.of()), files.get()), prepared);
        return GrpcClient.on(
                new Channels(owner, prepared.settings(), prepared.tunnels()),
                prepared.settings(),
                new ProbedCluster(),
                prepared.tunnels(),
                false);
    }

    private synchronized Channels owner(Key key, Tunnels.Prepared prepared) {
        Use last = latest.get(key);
        long now = System.nanoTime();
        Channels owner = last != null && now - last.nanos() < MAX_PAUSE.toNanos() ? last.owner() : open(prepared);
        latest.put(key, new Use(owner, now));
        return owner;
    }

    private Channels open(Tunnels.Prepared prepared) {
        opened.add(new Channels(prepared.settings(), prepared.tunnels(), clients.ports()));
        return opened.getLast();
    }

    @Override
    public synchronized void release() {
        opened.forEach(Channels::close);
    }
}
