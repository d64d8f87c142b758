package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.CommandScope;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Decides whether a member that has not answered needs a tunnel, and whether it still does. */
final class RouteSearch implements AutoCloseable {

    /** The client has already waited, and takes about this long to explain its failure. */
    private static final Duration FIRST_TIMEOUT = Duration.ofMillis(400);

    /** Leaves time to send one lost packet again. */
    private static final Duration LAST_TIMEOUT = Duration.ofMillis(1300);

    /** Enough for a port nearby to accept or refuse a connection. */
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(100);

    private static final Duration SEARCH_PAUSE = Duration.ofSeconds(2);

    /** How long a direct connection counts as proof, because a laptop can move to another network. */
    private static final Duration DIRECT_TIME = Duration.ofSeconds(15);

    private final ClusterRoutes routes;
    private final Map<String, TunnelTask> searches = new ConcurrentHashMap<>();
    private final Map<Endpoint, Contact> direct = new ConcurrentHashMap<>();
    private final Set<String> checked = ConcurrentHashMap.newKeySet();
    private volatile boolean hostsInUse;
    private volatile Optional<CommandScope> onHosts = Optional.empty();

    private record Contact(long time, Optional<CommandScope> command) {}

    RouteSearch(ClusterRoutes routes) {
        this.routes = routes;
    }

    ClusterRoutes routes() {
        return routes;
    }

    /** A command works with these hosts, so it may have logged in to them. */
    void use(ClusterSpec cluster) {
        routes.members().add(cluster);
        hostsInUse = true;
        onHosts = CommandScope.current();
    }

    void connectedDirectly(Endpoint endpoint) {
        var now = new Contact(System.nanoTime(), CommandScope.current());
        // A check for the prompt must not erase what a running command has seen.
        direct.merge(
                endpoint,
                now,
                (last, _) -> new Contact(now.time(), now.command().or(last::command)));
    }

    /** A command that changes hosts may have closed the port itself. It must then fail, as the clients do. */
    private boolean wasOpenBeforeChange(Endpoint endpoint) {
        Contact last = direct.get(endpoint);
        return last != null
                && onHosts.isPresent()
                && onHosts.equals(last.command())
                && onHosts.equals(CommandScope.current());
    }

    /** Whether some member was just reached directly, so that a silent one is probably down. */
    boolean isNetworkOpen() {
        return direct.values().stream().anyMatch(last -> System.nanoTime() - last.time() < DIRECT_TIME.toNanos());
    }

    /** @param others the endpoints of the client */
    void begin(Endpoint endpoint, List<Endpoint> others) {
        if (!isNetworkOpen() || (!direct.containsKey(endpoint) && (hostsInUse || endpoint.hasName()))) {
            searches.compute(
                    endpoint.authority(),
                    (_, last) -> isDue(last) ? new TunnelTask(() -> search(endpoint, others, false)) : last);
        }
    }

    private static boolean isDue(@Nullable TunnelTask last) {
        return last == null || last.endedBefore(SEARCH_PAUSE) || last.precedesCommand();
    }

    /** Searches whatever is known about the other members. */
    TunnelTask force(Endpoint endpoint) {
        TunnelTask task = new TunnelTask(() -> search(endpoint, List.of(), true));
        searches.put(endpoint.authority(), task);
        return task;
    }

    Optional<TunnelTask> last(Endpoint endpoint) {
        return Optional.ofNullable(searches.get(endpoint.authority()));
    }

    void awaitAll() throws InterruptedException {
        for (TunnelTask task : searches.values()) {
            if (!isNetworkOpen()) {
                task.await();
            }
        }
    }

    private boolean search(Endpoint endpoint, List<Endpoint> others, boolean forced) throws InterruptedException {
        HostedMember member = routes.members().at(endpoint).orElse(null);
        if (member == null || wasOpenBeforeChange(endpoint)) {
            return false;
        }
        Endpoint address = member.dialled(endpoint);
        PortState here = state(address, SHORT_TIMEOUT);
        try (var sshd =
                Pending.of(here == PortState.UNREACHABLE && !isNetworkOpen(), () -> mayLogIn(member, FIRST_TIMEOUT))) {
            here = here == PortState.UNREACHABLE ? state(address, FIRST_TIMEOUT) : here;
            if (here == PortState.OPEN) {
                return isUnresolved(endpoint) && member.isCalled(endpoint.host()) && routes.useAddress(endpoint);
            }
            boolean loggedIn = hostsInUse && routes.host(member).ports().isLoggedIn();
            boolean worthIt = forced
                    || (loggedIn
                            ? here == PortState.CLOSED || sshd.get()
                            : !reachesAnother(here, others) && sshd.get());
            if (worthIt && isOpenAtOwnAddress(member, address)) {
                return member.isCalled(endpoint.host()) && routes.useAddress(endpoint);
            }
            return worthIt && tryHost(member, endpoint, here);
        }
    }

    private static boolean isOpenAtOwnAddress(HostedMember member, Endpoint tried) {
        return !tried.host().equals(member.address())
                && PortState.of(member.address(), tried.port(), FIRST_TIMEOUT) == PortState.OPEN;
    }

    /** The second direct attempt notices a member that has just started, and a host that has just booted. */
    private boolean tryHost(HostedMember member, Endpoint endpoint, PortState here) throws InterruptedException {
        PortState there;
        try {
            there = routes.port(member, endpoint).state();
        } catch (OperatorException e) {
            if (here == PortState.CLOSED) {
                return false; // the refusal explains more
            }
            throw e;
        }
        if (there == here) {
            return false;
        }
        PortState again = state(member.dialled(endpoint), LAST_TIMEOUT);
        // After a refusal, the host is asked again too: the member may have stopped in between.
        boolean blocked = again == PortState.UNREACHABLE
                || (again == PortState.CLOSED && routes.port(member, endpoint).state() == PortState.OPEN);
        if (blocked) {
            checked.add(member.address());
            routes.useHost(member, member.dialled(endpoint));
        }
        return blocked;
    }

    private boolean reachesAnother(PortState here, List<Endpoint> others) throws InterruptedException {
        return isNetworkOpen() || (here == PortState.CLOSED && isAnyOpen(others, SHORT_TIMEOUT));
    }

    static boolean isAnyOpen(List<Endpoint> endpoints, Duration timeout) throws InterruptedException {
        return TunnelTask.awaitAny(endpoints.stream()
                .filter(HostedMember::isTcp)
                .map(endpoint -> new TunnelTask(() -> state(endpoint, timeout) == PortState.OPEN))
                .toList());
    }

    /** If the host is off, a login or an earlier connection would take seconds to fail. */
    boolean mayLogIn(HostedMember member, Duration timeout) throws InterruptedException {
        return routes.host(member)
                .ports()
                .sshd()
                .map(sshd -> PortState.of(sshd.getHostString(), sshd.getPort(), timeout) == PortState.OPEN)
                .orElse(true);
    }

    /** Tries each remembered endpoint once, in the background. */
    void checkRemembered() {
        routes.record().entries().forEach((address, endpoint) -> {
            if (checked.add(address) && meansMemberHere(endpoint)) {
                Daemons.start("direct route", () -> {
                    if (state(endpoint, LAST_TIMEOUT) == PortState.OPEN) {
                        routes.record().remove(address);
                    }
                });
            }
        });
    }

    /** At the loopback address that a member on another host advertises, this machine may have an etcd of its own. */
    private boolean meansMemberHere(Endpoint endpoint) {
        return !LoopbackRule.isLocal(endpoint)
                || routes.members()
                        .at(endpoint)
                        .filter(member -> member.ssh().destination().equals(endpoint.host()))
                        .isPresent();
    }

    /** Whether the port accepts or refuses a direct connection. */
    static boolean isReached(Endpoint endpoint) {
        return state(endpoint, LAST_TIMEOUT) != PortState.UNREACHABLE;
    }

    static boolean isUnresolved(Endpoint endpoint) {
        return HostedMember.isTcp(endpoint)
                && endpoint.hasName()
                && new InetSocketAddress(endpoint.host(), 0).isUnresolved();
    }

    private static PortState state(Endpoint endpoint, Duration timeout) {
        return PortState.of(endpoint.host(), endpoint.port(), timeout);
    }

    @Override
    public void close() {
        searches.values().forEach(TunnelTask::cancel);
        routes.close();
    }
}
