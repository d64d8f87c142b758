package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.LoopbackTunnel;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.StatefulSetSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Connects clients whose settings have the route of a StatefulSet: forwards the ports of its pods, and reads its Secrets. All clients
 * of a process share the forwards.
 */
public final class StatefulSetTunnels implements Tunnels, AutoCloseable {

    /** An operation makes many clients. A console that stays open must still see a new password or a renewed certificate. */
    private static final Duration MAX_DEFINITION_AGE = Duration.ofSeconds(30);

    private final Tunnels others;
    private final Function<StatefulSetSpec, Kubectl> kubectl;
    private final Map<String, Read> definitions = new HashMap<>();
    private final Map<Port, PodTunnel> forwards = new ConcurrentHashMap<>();
    private final Map<Entrance, LoopbackTunnel> entrances = new ConcurrentHashMap<>();

    private record Read(StatefulSetDefinition definition, long at) {}

    private record Port(String route, String pod, int number) {}

    private record Entrance(String authority, List<PodTunnel> pods) {}

    /** @param others for settings without a route */
    public StatefulSetTunnels(Tunnels others) {
        this(others, StatefulSetSpec::kubectl);
    }

    StatefulSetTunnels(Tunnels others, Function<StatefulSetSpec, Kubectl> kubectl) {
        this.others = others;
        this.kubectl = kubectl;
    }

    @Override
    public Optional<Tunnel> to(Endpoint endpoint) {
        return others.to(endpoint);
    }

    /** Makes clients use {@code definition}, which was just read. */
    public synchronized void use(StatefulSetDefinition definition) {
        definitions.put(definition.spec().route(), new Read(definition, System.nanoTime()));
    }

    /** The StatefulSet of {@code route}, as clients use it. */
    public synchronized StatefulSetDefinition definition(String route) throws InterruptedException {
        Read known = definitions.get(route);
        if (known == null || System.nanoTime() - known.at() > MAX_DEFINITION_AGE.toNanos()) {
            StatefulSetSpec spec = StatefulSetSpec.ofRoute(route);
            known = new Read(StatefulSetDefinition.read(spec, kubectl.apply(spec)), System.nanoTime());
            definitions.put(route, known);
        }
        return known.definition();
    }

    /** A note that names the Secrets that were read for {@code route}; empty if there are none. */
    public synchronized Optional<String> secretsNote(String route) {
        return Optional.ofNullable(definitions.get(route))
                .flatMap(read -> read.definition().secretsNote());
    }

    /**
     * Returns when the forwards are open, so that the time that kubectl takes does not count against a member. Endpoints that the
     * operator has specified for another cluster get neither a forward nor a Secret.
     */
    @Override
    public Prepared prepare(EtcdSettings settings) {
        if (settings.route().isEmpty()) {
            return others.prepare(settings);
        }
        try {
            StatefulSetDefinition definition = definition(settings.route().get());
            PodUrls urls = new PodUrls(definition);
            if (settings.endpoints().stream().noneMatch(urls::namesPod)) {
                return others.prepare(settings);
            }
            List<PodTunnel> needed = settings.endpoints().stream()
                    .flatMap(url -> forwards(urls, url).stream())
                    .toList();
            needed.forEach(PodTunnel::begin);
            PodLogin login = new PodLogin(definition.in(definition.pods(1).getFirst()));
            EtcdSettings complete = login.complete(settings);
            for (PodTunnel forward : needed) {
                forward.requirePermitted();
            }
            return new Prepared(complete, new ToPods(urls, login.files()));
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private List<PodTunnel> forwards(PodUrls urls, Endpoint url) {
        StatefulSetSpec spec = urls.definition().spec();
        return urls.podsAt(url).stream()
                .map(pod -> forwards.computeIfAbsent(
                        new Port(spec.route(), pod, urls.portAt(url, pod)),
                        port -> new PodTunnel(spec, kubectl.apply(spec), pod, port.number())))
                .toList();
    }

    @Override
    public void close() {
        entrances.values().forEach(LoopbackTunnel::close);
        forwards.values().forEach(PodTunnel::close);
    }

    /** Every URL gets a tunnel: on this machine, an address that a member advertises may be that of something else. */
    private final class ToPods implements Tunnels {

        private final PodUrls urls;
        private final Map<Path, String> files;
        private final Map<Endpoint, Tunnel> known = new ConcurrentHashMap<>();

        ToPods(PodUrls urls, Map<Path, String> files) {
            this.urls = urls;
            this.files = files;
        }

        @Override
        public Optional<Tunnel> to(Endpoint endpoint) {
            return Optional.of(known.computeIfAbsent(
                    endpoint,
                    _ -> entrances.computeIfAbsent(
                            new Entrance(endpoint.authority(), forwards(urls, endpoint)),
                            entrance -> new LoopbackTunnel(entrance.authority(), new FirstRunning(entrance.pods())))));
        }

        @Override
        public Map<Path, String> files() {
            return files;
        }

        @Override
        public boolean openedAfter(long time) throws InterruptedException {
            boolean opened = false;
            for (Map.Entry<Port, PodTunnel> forward : forwards.entrySet()) {
                opened |=
                        forward.getKey().route().equals(urls.definition().spec().route())
                                && forward.getValue().openedAfter(time);
            }
            return opened;
        }
    }

    /** The first of the pods behind a URL that runs etcd. */
    private record FirstRunning(List<PodTunnel> pods) implements LoopbackTunnel.FarEnd {

        private PodTunnel choose() throws InterruptedException {
            if (pods.isEmpty()) {
                throw OperatorException.of(
                        ExitCode.BAD_CONNECTION,
                        "this is not the address of a pod of the StatefulSet, so it is not forwarded",
                        "to reach it directly, specify only this address with --endpoints");
            }
            for (PodTunnel pod : pods.subList(0, pods.size() - 1)) {
                if (pod.problem().isEmpty()) {
                    return pod;
                }
            }
            return pods.getLast();
        }

        @Override
        public LoopbackTunnel.Link open() throws IOException, InterruptedException {
            return choose().open();
        }

        @Override
        public Optional<Failure> problem() throws InterruptedException {
            try {
                return choose().problem();
            } catch (OperatorException e) {
                return Optional.of(e.failure());
            }
        }
    }
}
