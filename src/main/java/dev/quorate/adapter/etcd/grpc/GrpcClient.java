package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.adapter.etcd.Membership;
import dev.quorate.adapter.etcd.PagePorts;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.etcd.Watches;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A client of a cluster through the given endpoints. Clients of single endpoints made from it share its channels. */
final class GrpcClient implements EtcdClient {

    private final List<Endpoint> endpoints;
    private final EtcdSettings settings;
    private final Channels channels;
    private final Calls calls;
    private final EndpointChoice choice;
    private final Tunnels tunnels;
    private final boolean root;

    GrpcClient(EtcdSettings settings, EndpointChoice choice, Tunnels tunnels, PagePorts ports) {
        endpoints = settings.endpoints();
        this.settings = settings;
        channels = new Channels(settings, tunnels, ports);
        calls = new Calls(
                endpoints,
                channels,
                new TokenAuthentication(settings.credentials(), choice::expectsTwoClusters),
                settings,
                choice);
        this.choice = choice;
        this.tunnels = tunnels;
        root = true;
    }

    private GrpcClient(GrpcClient parent, Endpoint endpoint) {
        endpoints = List.of(endpoint);
        settings = parent.settings;
        channels = parent.channels;
        calls = parent.calls.at(endpoint);
        choice = parent.choice;
        tunnels = parent.tunnels;
        root = false;
    }

    @Override
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    @Override
    public Keys keys() {
        return new GrpcKeys(calls);
    }

    @Override
    public Watches watches() {
        return new GrpcWatches(calls);
    }

    @Override
    public Leases leases() {
        return new GrpcLeases(calls);
    }

    @Override
    public Membership membership() {
        return new GrpcMembership(calls);
    }

    @Override
    public Maintenance maintenance() {
        return new GrpcMaintenance(calls, this::callsWithin);
    }

    private Calls callsWithin(Duration timeout) {
        var timeouts = new EtcdSettings.Timeouts(calls.dialTimeout(), timeout);
        return new Calls(endpoints, channels, calls.authentication(), settings.withTimeouts(timeouts), choice);
    }

    @Override
    public Access access() {
        return new GrpcAccess(calls);
    }

    @Override
    public EtcdClient at(Endpoint endpoint) {
        return new GrpcClient(this, endpoint);
    }

    @Override
    public Optional<X509Certificate> serverCertificate(Endpoint endpoint) {
        return channels.diagnosis().certificate(endpoint);
    }

    @Override
    public PortState portState(Endpoint endpoint) {
        return channels.portState(endpoint);
    }

    @Override
    public Duration distanceAllowance() {
        return channels.allowance();
    }

    @Override
    public String metrics(Endpoint endpoint) {
        return channels.pages().metrics(endpoint);
    }

    @Override
    public Optional<String> page(Endpoint endpoint, String path) {
        return channels.pages().read(endpoint, path);
    }

    @Override
    public Readiness readiness(Endpoint endpoint, Duration timeout) {
        return channels.readiness(endpoint, timeout);
    }

    @Override
    public boolean isRetired(Endpoint endpoint, ResponseHeader header) {
        return choice.isRetired(endpoint, header);
    }

    @Override
    public boolean lacksToken() {
        return calls.authentication().lacksToken();
    }

    @Override
    public boolean tunnelOpenedAfter(long time) throws InterruptedException {
        return tunnels.openedAfter(time);
    }

    @Override
    public void close() {
        if (root) {
            channels.close();
        }
    }
}
