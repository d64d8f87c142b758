package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.PagePorts;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Keeps one channel for each endpoint. A channel is opened when it is first needed. */
final class Channels implements AutoCloseable {

    private final EtcdSettings settings;
    private final TransportSecurity security;
    private final Tunnels tunnels;
    private final TunnelFallback fallback;
    private final ChannelMaker maker;
    private final PageReader pages;
    private final Map<Endpoint, EndpointChannel> channels;
    private final Set<Endpoint> withoutStreams = ConcurrentHashMap.newKeySet();
    private final SilentEndpoints silent = new SilentEndpoints();
    private final Set<Endpoint> suspects = ConcurrentHashMap.newKeySet();

    /** Checking endpoints takes longer than the rest of a call. */
    private final Map<List<Endpoint>, List<Endpoint>> usableOf = new ConcurrentHashMap<>();

    private volatile @Nullable Endpoint lastGood;
    private final AtomicBoolean closed;

    Channels(EtcdSettings settings, Tunnels tunnels, PagePorts ports) {
        this.settings = settings;
        this.security = new TransportSecurity(settings.tls(), tunnels);
        this.tunnels = tunnels;
        this.fallback = tunnels.fallback();
        this.maker = new ChannelMaker(settings, security);
        this.pages = new PageReader(new HttpPages(security), settings.timeouts().command(), ports);
        this.channels = new LinkedHashMap<>();
        this.closed = new AtomicBoolean();
    }

    /** Uses the connections of {@code owner}, whose settings differ at most in their endpoints. */
    Channels(Channels owner, EtcdSettings settings, Tunnels tunnels) {
        this.settings = settings;
        this.security = owner.security;
        this.tunnels = tunnels;
        this.fallback = tunnels.fallback();
        this.maker = owner.maker;
        this.pages = owner.pages;
        this.channels = owner.channels;
        this.closed = owner.closed;
    }

    /**
     * A ready channel to one of {@code endpoints}: the one that last worked if it is still connected, else the first to
     * connect. Endpoints in {@code avoided} and those that left a call unanswered are tried last. If none is ready in
     * time although one responds, as on an overloaded machine, they get a second chance.
     *
     * @throws OperatorException saying why each endpoint cannot be reached
     */
    ReadyChannel connect(List<Endpoint> endpoints, Collection<Endpoint> avoided) throws InterruptedException {
        List<Endpoint> usable = usableOf.computeIfAbsent(List.copyOf(endpoints), this::usable);
        List<EndpointChannel> candidates = inOrder(usable, avoided);
        if (candidates.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "no endpoint was specified",
                    "specify an endpoint, for example --endpoints 127.0.0.1:2379");
        }
        EndpointChannel first = candidates.getFirst();
        ReadyChannel ready = first.ready() ? first.current() : onAnyRoute(usable, candidates);
        fallback.connected(ready.endpoint());
        silent.responded(ready.endpoint());
        return ready;
    }

    private ReadyChannel onAnyRoute(List<Endpoint> endpoints, List<EndpointChannel> candidates)
            throws InterruptedException {
        List<Optional<Tunnels.Tunnel>> tried = routes(endpoints);
        try {
            return onPresentRoute(endpoints, candidates);
        } catch (OperatorException e) {
            fallback.awaitRoute(endpoints);
            if (!routes(endpoints).equals(tried)) {
                return onPresentRoute(endpoints, candidates);
            }
            throw endpoints.stream()
                    .flatMap(endpoint -> fallback.failure(endpoint).stream())
                    .findFirst()
                    .map(ssh -> e.describedAs(e.failure()
                            .withHint(e.failure().next().plus("\n", "the way through SSH failed too: " + ssh.what()))))
                    .orElse(e);
        }
    }

    private List<Optional<Tunnels.Tunnel>> routes(List<Endpoint> endpoints) {
        return endpoints.stream().map(tunnels::to).toList();
    }

    /** A caller that gives up reports a failure too, so that its next attempt has a route, unless another member was only faster. */
    private ReadyChannel onPresentRoute(List<Endpoint> endpoints, List<EndpointChannel> candidates)
            throws InterruptedException {
        fallback.logIn(endpoints);
        Endpoint only = endpoints.getFirst();
        Optional<EndpointProblem> known = silent.problemOf(only);
        if (known.isPresent() && endpoints.size() == 1 && tunnels.to(only).isEmpty()) {
            throw diagnosis().failure(Map.of(only, known.get()));
        }
        long begun = System.nanoTime();
        try {
            Optional<ReadyChannel> winner = race(candidates);
            if (winner.isPresent()) {
                return winner.get();
            }
        } catch (InterruptedException e) {
            if (connected().isEmpty()
                    || System.nanoTime() - begun > maker.acceptTimeout().toNanos()) {
                fallback.failed(endpoints);
            }
            throw e;
        }
        fallback.failed(endpoints);
        return probeAgain(endpoints, candidates);
    }

    /**
     * The valid ones of {@code endpoints}, without those that would be used without TLS unlike the rest of the session.
     */
    private List<Endpoint> usable(List<Endpoint> endpoints) {
        List<Endpoint> sound = endpoints.stream()
                .filter(endpoint -> endpoint.fault().isEmpty())
                .toList();
        if (sound.isEmpty() && !endpoints.isEmpty()) {
            throw endpoints.getFirst().refused();
        }
        List<Endpoint> allowed = sound.stream()
                .map(this::require)
                .filter(endpoint -> !settings.stepsDownAt(endpoint))
                .toList();
        if (allowed.isEmpty() && !sound.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    sound.getFirst()
                            + " does not use TLS, but the rest of the session does; nothing was sent to this endpoint",
                    "to use it anyway, specify only this endpoint with --endpoints");
        }
        return allowed;
    }

    /** The endpoints of the settings are the operator's own; all others have come from a member list. */
    boolean allows(Endpoint endpoint) {
        return settings.endpoints().contains(endpoint)
                || LoopbackRule.of(settings.endpoints()).allows(endpoint);
    }

    Endpoint require(Endpoint endpoint) {
        return allows(endpoint)
                ? endpoint
                : LoopbackRule.of(settings.endpoints()).require(endpoint);
    }

    /**
     * Finds out why no endpoint was ready in time. One may be ready by then, or may only need a second attempt.
     * That one uses the JDK's TLS, as the probe did, where the first has failed.
     */
    private ReadyChannel probeAgain(List<Endpoint> endpoints, List<EndpointChannel> candidates)
            throws InterruptedException {
        Map<Endpoint, EndpointProblem> findings = diagnosis().probe(endpoints);
        findings.forEach(silent::found);
        Optional<ReadyChannel> late = candidates.stream()
                .filter(EndpointChannel::ready)
                .map(EndpointChannel::current)
                .findFirst();
        List<Endpoint> sound = findings.entrySet().stream()
                .filter(finding -> finding.getValue().mayPass())
                .map(Map.Entry::getKey)
                .toList();
        if (late.isEmpty() && !sound.isEmpty()) {
            candidates.stream()
                    .filter(EndpointChannel::failed)
                    .map(EndpointChannel::endpoint)
                    .filter(sound::contains)
                    .forEach(security::avoidBoringSsl);
            late = race(candidates);
        }
        return late.orElseThrow(() -> diagnosis().failure(findings));
    }

    /** An endpoint behind a tunnel is skipped, because opening that takes commands on a host. */
    void connectInAdvance(List<Endpoint> endpoints) {
        try {
            usable(endpoints).stream()
                    .filter(endpoint -> security.tunnel(endpoint).isEmpty())
                    .forEach(endpoint -> of(endpoint).connecting(() -> {}));
        } catch (OperatorException _) {
            // The first call fails in the same way, and reports it.
        }
    }

    List<Endpoint> connected() {
        List<EndpointChannel> open;
        synchronized (channels) {
            open = List.copyOf(channels.values());
        }
        return open.stream()
                .filter(EndpointChannel::ready)
                .map(EndpointChannel::endpoint)
                .toList();
    }

    /** Records that {@code endpoint} answered: calls go there first from now on. */
    void good(Endpoint endpoint) {
        lastGood = endpoint;
        suspects.remove(endpoint);
    }

    /** Records that {@code endpoint} left a call unanswered: others are tried before it. */
    void suspect(Endpoint endpoint) {
        suspects.add(endpoint);
    }

    /**
     * Lets the next call go to one of {@code endpoints} that completes a new handshake. A connection to a host that is cut off
     * stays ready for seconds, and a timeout does not show which host that is: a follower also waits for a lost leader.
     */
    void reconnect(List<Endpoint> endpoints) {
        List<EndpointChannel> open;
        synchronized (channels) {
            open = endpoints.stream()
                    .map(channels::get)
                    .filter(Objects::nonNull)
                    .toList();
        }
        open.forEach(EndpointChannel::reconnect);
    }

    /** Whether the member at {@code endpoint} is known not to support range streams. */
    boolean withoutStreams(Endpoint endpoint) {
        return withoutStreams.contains(endpoint);
    }

    /** Remembers a member that does not support range streams, so that later ranges do not try one first. */
    void notSent(CallFailedException failure) {
        if (failure.status().getCode() == Status.Code.UNIMPLEMENTED) {
            withoutStreams.add(failure.endpoint());
        }
    }

    GatheringReads gathering() {
        return maker.gathering();
    }

    PageReader pages() {
        return pages;
    }

    /** Unknown if the member must not be asked at this endpoint. */
    Readiness readiness(Endpoint endpoint, Duration timeout) {
        return settings.stepsDownAt(endpoint) || !allows(endpoint)
                ? Readiness.UNKNOWN
                : new HealthChecks(new HttpPages(security))
                        .readiness(pages.metricsPort(endpoint), timeout.plus(allowance()));
    }

    ConnectionDiagnosis diagnosis() {
        return new ConnectionDiagnosis(security, settings.timeouts().dial(), allowance());
    }

    PortState portState(Endpoint endpoint) {
        return allows(endpoint) ? diagnosis().portState(endpoint, maker.acceptTimeout()) : PortState.UNREACHABLE;
    }

    Duration allowance() {
        maker.addRoundTrip(fallback.roundTrip());
        return maker.allowance();
    }

    @Override
    public void close() {
        List<EndpointChannel> open;
        synchronized (channels) {
            closed.set(true);
            open = List.copyOf(channels.values());
        }
        open.forEach(EndpointChannel::close);
        pages.close();
        maker.close();
    }

    private Optional<ReadyChannel> race(List<EndpointChannel> candidates) throws InterruptedException {
        return new ConnectionRace(candidates, () -> settings.timeouts().dial().plus(allowance())).winner();
    }

    private List<EndpointChannel> inOrder(List<Endpoint> endpoints, Collection<Endpoint> avoided) {
        List<EndpointChannel> order = new ArrayList<>();
        endpoints.stream().distinct().forEach(endpoint -> order.add(of(endpoint)));
        order.sort(Comparator.comparing((EndpointChannel channel) -> avoided.contains(channel.endpoint()))
                .thenComparing(channel -> suspects.contains(channel.endpoint()))
                .thenComparing(channel -> !channel.endpoint().equals(lastGood)));
        return order;
    }

    private EndpointChannel of(Endpoint endpoint) {
        synchronized (channels) {
            if (closed.get()) {
                throw new Interruption("the connection was closed", Hint.NONE, null);
            }
            return channels.computeIfAbsent(endpoint, key -> new EndpointChannel(key, maker, tunnels));
        }
    }
}
