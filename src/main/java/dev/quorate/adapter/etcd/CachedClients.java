package dev.quorate.adapter.etcd;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reuses clients during an operation of many steps. Connecting again with the same settings reuses the existing
 * connections, and closing a returned client leaves them open. Closing this factory closes them all, except those that it
 * {@linkplain EtcdClientFactory#sharing shares}.
 */
public final class CachedClients implements EtcdClientFactory, AutoCloseable {

    private final EtcdClientFactory clients;
    private final Map<EtcdSettings, Lent> kept = new LinkedHashMap<>();

    private final boolean dryRun;

    public CachedClients(EtcdClientFactory clients) {
        this(clients, false);
    }

    private CachedClients(EtcdClientFactory clients, boolean dryRun) {
        this.clients = clients.sharing();
        this.dryRun = dryRun;
    }

    /** Clients that keep their {@link Observations}. */
    public static CachedClients forDryRun(EtcdClientFactory clients) {
        return new CachedClients(clients, true);
    }

    /** {@code client}, but closing it does nothing. */
    public static EtcdClient unclosable(EtcdClient client) {
        return new Lent(client, Optional.empty());
    }

    @Override
    public synchronized EtcdClient connect(EtcdSettings settings) {
        return kept.computeIfAbsent(
                settings,
                _ -> new Lent(clients.connect(settings), dryRun ? Optional.of(new Observations()) : Optional.empty()));
    }

    @Override
    public synchronized void close() {
        kept.values().forEach(lent -> lent.client().close());
        kept.clear();
    }

    private record Lent(EtcdClient client, Optional<Observations> observations) implements EtcdClient {

        @Override
        public List<Endpoint> endpoints() {
            return client.endpoints();
        }

        @Override
        public Keys keys() {
            return client.keys();
        }

        @Override
        public Watches watches() {
            return client.watches();
        }

        @Override
        public Leases leases() {
            return client.leases();
        }

        @Override
        public Membership membership() {
            return client.membership();
        }

        @Override
        public Maintenance maintenance() {
            return client.maintenance();
        }

        @Override
        public Access access() {
            return client.access();
        }

        @Override
        public EtcdClient at(Endpoint endpoint) {
            return client.at(endpoint);
        }

        @Override
        public Optional<X509Certificate> serverCertificate(Endpoint endpoint) {
            return client.serverCertificate(endpoint);
        }

        @Override
        public PortState portState(Endpoint endpoint) {
            return client.portState(endpoint);
        }

        @Override
        public List<Endpoint> connected() {
            return client.connected();
        }

        @Override
        public void connectInAdvance(List<Endpoint> wanted) {
            client.connectInAdvance(wanted);
        }

        @Override
        public Duration distanceAllowance() {
            return client.distanceAllowance();
        }

        @Override
        public String metrics(Endpoint endpoint) {
            return client.metrics(endpoint);
        }

        @Override
        public Optional<String> page(Endpoint endpoint, String path) {
            return client.page(endpoint, path);
        }

        @Override
        public Optional<HashKv> peerHash(Endpoint peerUrl, long revision, Duration timeout) {
            return client.peerHash(peerUrl, revision, timeout);
        }

        @Override
        public GatewayAnswer gateway(Endpoint endpoint) {
            return client.gateway(endpoint);
        }

        @Override
        public Readiness readiness(Endpoint endpoint, Duration timeout) {
            return client.readiness(endpoint, timeout);
        }

        @Override
        public void avoid(List<Endpoint> foreign) {
            client.avoid(foreign);
        }

        @Override
        public boolean isRetired(Endpoint endpoint, ResponseHeader header) {
            return client.isRetired(endpoint, header);
        }

        @Override
        public TunnelFallback fallback() {
            return client.fallback();
        }

        @Override
        public boolean tunnelOpenedAfter(long time) throws InterruptedException {
            return client.tunnelOpenedAfter(time);
        }

        /** Does nothing: the factory closes the client. */
        @Override
        public void close() {}
    }
}
