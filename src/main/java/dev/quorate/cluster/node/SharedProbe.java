package dev.quorate.cluster.node;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.session.health.ClusterState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The last probe through one client. It is forgotten when the reads of hosts are. */
public final class SharedProbe {

    private record Key(EtcdClient client) {}

    private record Seen(long asked, ClusterState state) {}

    private volatile @Nullable Seen last;

    private SharedProbe() {}

    /** See {@link RunningCluster#sharedProbe}. */
    public static ClusterState of(EtcdClient client) throws InterruptedException {
        Optional<ReadScope> scope = ReadScope.current();
        if (scope.isEmpty()) {
            return RunningCluster.probe(client);
        }
        SharedProbe shared = scope.get().value(new Key(client), SharedProbe.class, SharedProbe::new);
        Seen seen = shared.last;
        if (seen == null || !scope.get().accepts(seen.asked())) {
            seen = new Seen(ReadScope.now(), RunningCluster.probe(client));
            shared.last = seen;
        }
        return seen.state();
    }
}
