package dev.quorate.feature;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.session.ClusterContexts;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import java.util.Optional;

/** The saved connections, and the login of the session for the cluster that it uses. */
record SessionConnection(ClusterContexts contexts, Sessions sessions, Connections connections)
        implements SavedConnection {
    @Override
    public Optional<EtcdSettings> to(String cluster) {
        return contexts.connection(cluster);
    }

    @Override
    public Optional<EtcdSettings.Credentials> login(String cluster) {
        return sessions.current().cluster().filter(cluster::equals).flatMap(_ -> connections.login());
    }
}
