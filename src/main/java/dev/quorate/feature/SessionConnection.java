package dev.quorate.feature;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.ClusterContexts;
import java.util.Optional;
import java.util.function.Consumer;

/** The saved contexts, and the logins of the session. */
record SessionConnection(ClusterContexts contexts) implements SavedConnection {

    @Override
    public Optional<EtcdSettings> to(String cluster) {
        return contexts.connection(cluster);
    }

    @Override
    public Optional<EtcdSettings.Credentials> login(ClusterSpec cluster) {
        return contexts.logins().user(cluster.name(), ClientSettings.endpoints(cluster));
    }

    @Override
    public EtcdSettings.Tls offered(ClusterSpec cluster) {
        return contexts.logins().certificates(cluster.name(), ClientSettings.endpoints(cluster));
    }

    @Override
    public void add(String cluster, EtcdSettings settings, Consumer<String> notes) {
        contexts.add(cluster, settings, notes);
    }

    @Override
    public void beforeJoining(Invocation invocation, KnownCluster cluster) throws InterruptedException {
        ContextGuard.of(contexts).beforeJoining(invocation, cluster, contexts);
    }

    @Override
    public void requireName(KnownCluster cluster) {
        ContextGuard.of(contexts).requireName(cluster);
    }
}
