package dev.quorate.cluster.node;

import dev.quorate.session.health.ClusterState;
import dev.quorate.adapter.etcd.EtcdClient;
import org.jspecify.annotations.Nullable;
import java.util.Optional;
import dev.quorate.base.reading.ReadScope;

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
