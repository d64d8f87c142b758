package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.model.spec.ClusterSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Clients that connect to a member by its address if its public name cannot be reached from here, for example from
 * within the cluster's network. Once an endpoint has worked, it is used from then on.
 *
 * @param others the endpoints with the members' addresses, by their public endpoints
 */
record ReachedMembers(EtcdClientFactory clients, Map<Endpoint, Endpoint> others, Map<Endpoint, Endpoint> reached)
        implements EtcdClientFactory {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    static ReachedMembers of(ClusterSpec spec, EtcdClientFactory clients) {
        Map<Endpoint, Endpoint> others = new HashMap<>(ClientSettings.alternatives(spec));
        // A switch to TLS uses both schemes.
        ClientSettings.alternatives(spec).forEach((outside, address) -> {
            for (String scheme : List.of("http://", "https://")) {
                others.put(new Endpoint(scheme + outside.authority()), new Endpoint(scheme + address.authority()));
            }
        });
        return new ReachedMembers(clients, others, new ConcurrentHashMap<>());
    }

    @Override
    public EtcdClient connect(EtcdSettings settings) {
        return clients.connect(reachable(settings));
    }

    EtcdSettings reachable(EtcdSettings settings) {
        if (others.isEmpty()) {
            return settings;
        }
        List<Endpoint> endpoints = settings.endpoints().stream()
                .map(endpoint -> reachable(endpoint, settings))
                .distinct()
                .toList();
        return settings.withEndpoints(endpoints);
    }

    private Endpoint reachable(Endpoint endpoint, EtcdSettings settings) {
        Endpoint other = others.get(endpoint);
        if (other == null || other.equals(endpoint)) {
            return endpoint;
        }
        Endpoint known = reached.get(endpoint);
        return known == null ? probe(endpoint, other, settings) : known;
    }

    private Endpoint probe(Endpoint outside, Endpoint address, EtcdSettings settings) {
        PortState first = knock(outside);
        if (first == PortState.OPEN && answers(outside, settings)) {
            return keep(outside, outside);
        }
        PortState second = knock(address);
        if (second == PortState.OPEN) {
            return keep(outside, address);
        }
        if (hasTunnel(outside, settings)) {
            return keep(outside, outside);
        }
        return first != PortState.CLOSED && second == PortState.CLOSED ? address : outside;
    }

    /**
     * Whether etcd answers at {@code endpoint}. An open port proves nothing: in another network, the address may belong
     * to a different service, even one that uses TLS.
     */
    private boolean answers(Endpoint endpoint, EtcdSettings settings) {
        try (EtcdClient client = clients.connect(settings.withEndpoints(List.of(endpoint)))) {
            client.maintenance().status(endpoint);
            return true;
        } catch (OperatorException e) {
            return e.failure().exitCode() != ExitCode.BAD_CONNECTION;
        }
    }

    private Endpoint keep(Endpoint outside, Endpoint open) {
        reached.put(outside, open);
        return open;
    }

    /** This asks only for the route, and does not connect. */
    private boolean hasTunnel(Endpoint endpoint, EtcdSettings settings) {
        try (EtcdClient client = clients.connect(settings.withEndpoints(List.of(endpoint)))) {
            return client.fallback().entrance(endpoint).isPresent();
        }
    }

    private static PortState knock(Endpoint endpoint) {
        return PortState.of(endpoint.host(), endpoint.port(), TIMEOUT);
    }
}
