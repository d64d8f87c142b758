package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.remote.ssh.HostPorts;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.job.JobLocal;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.session.Session;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.TunnelMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives each client of a named cluster the routes of that cluster. */
public final class HostTunnels implements Tunnels, AutoCloseable {

    private final Supplier<StateDirectory> stateDirectory;
    private final Function<SshSettings, HostPorts> hosts;
    private final Supplier<TunnelMode> mode;
    private final Tunnels fixed;

    /** Each job has its own, as it has its own SSH connections. */
    private final JobLocal<Map<String, RouteSearch>> clusters =
            new JobLocal<>(ConcurrentHashMap::new, HostTunnels::close);

    /** @param fixed the tunnels of endpoints that have no direct route at all */
    public HostTunnels(
            Supplier<StateDirectory> stateDirectory,
            Function<SshSettings, HostPorts> hosts,
            Supplier<TunnelMode> mode,
            Tunnels fixed) {
        this.stateDirectory = stateDirectory;
        this.hosts = hosts;
        this.mode = mode;
        this.fixed = fixed;
    }

    @Override
    public Optional<Tunnel> to(Endpoint endpoint) {
        return fixed.to(endpoint);
    }

    @Override
    public Prepared prepare(EtcdSettings settings) {
        if (settings.cluster().isEmpty()) {
            return fixed.prepare(settings);
        }
        RouteSearch cluster = of(settings.cluster().get());
        return new Prepared(
                settings,
                switch (mode.get()) {
                    case AUTO -> new ClientRoutes(cluster, settings.endpoints(), false, fixed);
                    case ALWAYS -> new ClientRoutes(cluster, settings.endpoints(), true, fixed);
                    case NEVER -> new DirectOnly(cluster.routes(), fixed);
                });
    }

    /** {@code others}, which now also tell the tunnels about members that are in no saved file yet. */
    public ClusterHosts following(ClusterHosts others) {
        return spec -> {
            of(spec.name()).use(spec);
            return others.open(spec);
        };
    }

    /** Gives the clients of {@code cluster} the texts of TLS files that are not on this machine, in place of earlier ones. */
    public void supply(String cluster, Map<Path, String> files) {
        of(cluster).routes().supply(files);
    }

    /**
     * Whether a client without tunnels serves {@code session} as well as one with them.
     *
     * @param connected whether such a client has just worked; otherwise the endpoints are tried
     */
    public boolean areNeedless(Session session, boolean connected) throws InterruptedException {
        Optional<String> name = session.cluster()
                .filter(cluster ->
                        Files.exists(new ClusterDirectory(stateDirectory.get().cluster(cluster)).file()));
        if (name.isEmpty() || session.options().tunnel() == TunnelMode.NEVER) {
            return true;
        }
        return session.options().tunnel() == TunnelMode.AUTO
                && of(name.get()).routes().record().isEmpty()
                && (connected
                        || RouteSearch.isAnyOpen(
                                session.etcd().endpoints(),
                                session.etcd().timeouts().dial().dividedBy(4)));
    }

    private RouteSearch of(String cluster) {
        return clusters.get()
                .computeIfAbsent(
                        cluster, name -> new RouteSearch(new ClusterRoutes(name, stateDirectory.get(), hosts)));
    }

    @Override
    public void close() {
        close(clusters.get());
    }

    private static void close(Map<String, RouteSearch> clusters) {
        clusters.values().forEach(RouteSearch::close);
    }

    private record DirectOnly(ClusterRoutes routes, Tunnels fixed) implements Tunnels, TunnelFallback {

        @Override
        public Optional<Tunnel> to(Endpoint endpoint) {
            return fixed.to(endpoint);
        }

        @Override
        public Map<Path, String> files() {
            return routes().files();
        }

        @Override
        public TunnelFallback fallback() {
            return this;
        }

        @Override
        public Optional<Failure> obstacleTo(Endpoint endpoint) {
            if (routes.members().at(endpoint).isEmpty() || RouteSearch.isReached(endpoint)) {
                return Optional.empty();
            }
            return Optional.of(new Failure(
                    "cannot reach %s directly, and tunnels are turned off".formatted(endpoint),
                    "unset QUORATE_TUNNEL, or run: set tunnel auto",
                    ExitCode.BAD_CONNECTION));
        }
    }
}
