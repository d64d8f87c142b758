package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The routes of one client of a cluster that may have hosts.
 *
 * @param always whether members are reached through their hosts without a direct attempt
 * @param fixed the tunnels of endpoints that have no direct route at all
 */
record ClientRoutes(RouteSearch finder, List<Endpoint> endpoints, boolean always, Tunnels fixed)
        implements Tunnels, TunnelFallback {

    private ClusterRoutes routes() {
        return finder.routes();
    }

    private Optional<HostedMember> carried(Endpoint endpoint) {
        return always ? routes().members().at(endpoint) : routes().blocked(endpoint);
    }

    private Optional<Tunnel> throughHost(Endpoint endpoint) {
        return carried(endpoint).map(member -> routes().throughHost(member, endpoint));
    }

    @Override
    public Optional<Tunnel> to(Endpoint endpoint) {
        return fixed.to(endpoint).or(() -> throughHost(endpoint)).or(() -> routes().atAddress(endpoint));
    }

    @Override
    public boolean openedAfter(long time) throws InterruptedException {
        finder.awaitAll();
        if (always || !routes().record().isEmpty()) {
            routes().awaitLogins();
            routes().announce();
        }
        return routes().changedAfter(time);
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
    public Optional<InetSocketAddress> entrance(Endpoint endpoint) {
        return throughHost(endpoint).map(Tunnel::entrance);
    }

    @Override
    public Optional<InetSocketAddress> entranceFromHost(Endpoint endpoint) {
        return routes().members()
                .at(endpoint)
                .map(member -> routes().throughHost(member, endpoint).entrance());
    }

    @Override
    public void logIn(List<Endpoint> wanted) throws InterruptedException {
        if (!always && routes().record().isEmpty()) {
            return;
        }
        finder.checkRemembered();
        routes().announce();
        List<TunnelHost> hosts = wanted.stream()
                .flatMap(endpoint -> carried(endpoint).stream())
                .map(routes()::host)
                .toList();
        List<TunnelTask> logins =
                hosts.stream().flatMap(host -> host.logIn().stream()).toList();
        if (hosts.stream().noneMatch(host -> host.ports().isLoggedIn())) {
            TunnelTask.awaitAny(logins);
        }
        routes().awaitQuestions();
    }

    @Override
    public void connected(Endpoint endpoint) {
        if (carried(endpoint).isEmpty()) {
            finder.connectedDirectly(endpoint);
        }
    }

    @Override
    public void failed(List<Endpoint> tried) {
        tried.stream()
                .filter(endpoint -> carried(endpoint).isEmpty())
                .forEach(endpoint -> finder.begin(endpoint, endpoints));
    }

    @Override
    public void awaitRoute(List<Endpoint> tried) throws InterruptedException {
        for (Endpoint endpoint : tried) {
            Optional<TunnelTask> search = finder.last(endpoint);
            if (search.isPresent() && (!finder.isNetworkOpen() || RouteSearch.isUnresolved(endpoint))) {
                search.get().await();
            }
        }
    }

    @Override
    public boolean search(List<Endpoint> alive) throws InterruptedException {
        boolean found = false;
        for (TunnelTask task : alive.stream()
                .filter(endpoint -> carried(endpoint).isEmpty())
                .map(finder::force)
                .toList()) {
            found |= task.await();
        }
        logIn(alive);
        return found;
    }

    @Override
    public boolean mayLogIn(Endpoint endpoint, Duration timeout) throws InterruptedException {
        Optional<HostedMember> member = routes().members().at(endpoint);
        return member.isEmpty() || finder.mayLogIn(member.get(), timeout);
    }

    @Override
    public Optional<Failure> obstacleTo(Endpoint endpoint) throws InterruptedException {
        Optional<HostedMember> member = routes().members().at(endpoint);
        if (member.isEmpty()
                || (carried(endpoint).isEmpty()
                        && RouteSearch.isReached(member.get().dialled(endpoint)))) {
            return Optional.empty();
        }
        try {
            routes().port(member.get(), endpoint).state();
            search(List.of(endpoint));
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure()
                    .withWhat("cannot reach %s: %s"
                            .formatted(endpoint, e.failure().what())));
        }
    }

    @Override
    public Optional<Failure> failure(Endpoint endpoint) {
        return finder.last(endpoint).flatMap(TunnelTask::failure);
    }

    @Override
    public Duration roundTrip() {
        return routes().roundTrip();
    }
}
