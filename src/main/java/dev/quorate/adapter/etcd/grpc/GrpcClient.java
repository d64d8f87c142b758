package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.GatewayAnswer;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.adapter.etcd.Membership;
import dev.quorate.adapter.etcd.PagePorts;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.base.failure.OperatorException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A client of a cluster through the given endpoints. Clients of single endpoints made from it share its channels.
 *
 * @param root whether this client opened the channels, and therefore closes them
 */
record GrpcClient(Calls calls, Tunnels tunnels, boolean root) implements EtcdClient {

    static GrpcClient open(EtcdSettings settings, EndpointChoice choice, Tunnels tunnels, PagePorts ports) {
        return on(new Channels(settings, tunnels, ports), settings, choice, tunnels, true);
    }

    static GrpcClient on(
            Channels channels, EtcdSettings settings, EndpointChoice choice, Tunnels tunnels, boolean root) {
        var authentication = new TokenAuthentication(settings.credentials(), choice::expectsTwoClusters);
        return new GrpcClient(
                new Calls(settings.endpoints(), channels, authentication, settings, choice), tunnels, root);
    }

    @Override
    public List<Endpoint> endpoints() {
        return calls.endpoints();
    }

    @Override
    public Keys keys() {
        return new GrpcKeys(calls);
    }

    @Override
    public Watches watches() {
        return (request, listener) -> RunningWatch.begin(calls, request, listener);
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
        return new GrpcMaintenance(calls);
    }

    @Override
    public Access access() {
        return new GrpcAccess(calls);
    }

    @Override
    public EtcdClient at(Endpoint endpoint) {
        return new GrpcClient(calls.at(endpoint), tunnels, false);
    }

    @Override
    public Optional<X509Certificate> serverCertificate(Endpoint endpoint) {
        return calls.channels().allows(endpoint)
                ? calls.channels().diagnosis().certificate(endpoint)
                : Optional.empty();
    }

    @Override
    public PortState portState(Endpoint endpoint) {
        return calls.channels().portState(endpoint);
    }

    @Override
    public List<Endpoint> connected() {
        return calls.channels().connected();
    }

    @Override
    public void connectInAdvance(List<Endpoint> wanted) {
        calls.channels().connectInAdvance(wanted);
    }

    @Override
    public Duration distanceAllowance() {
        return calls.channels().allowance();
    }

    @Override
    public String metrics(Endpoint endpoint) {
        return calls.channels().pages().metrics(calls.channels().require(endpoint));
    }

    @Override
    public Optional<String> page(Endpoint endpoint, String path) {
        return calls.channels().pages().read(calls.channels().require(endpoint), path);
    }

    @Override
    public Optional<HashKv> peerHash(Endpoint peerUrl, long revision, Duration timeout) {
        try {
            return calls.channels().pages().peerHash(calls.channels().require(peerUrl), revision, timeout);
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    @Override
    public GatewayAnswer gateway(Endpoint endpoint) {
        return calls.channels().pages().gateway(calls.channels().require(endpoint));
    }

    @Override
    public Readiness readiness(Endpoint endpoint, Duration timeout) {
        return calls.channels().readiness(endpoint, timeout);
    }

    @Override
    public void avoid(List<Endpoint> foreign) {
        calls.choice().avoid(foreign);
    }

    @Override
    public boolean isRetired(Endpoint endpoint, ResponseHeader header) {
        return calls.choice().isRetired(endpoint, header);
    }

    @Override
    public boolean lacksToken() {
        return calls.authentication().lacksToken();
    }

    @Override
    public TunnelFallback fallback() {
        return tunnels.fallback();
    }

    @Override
    public boolean tunnelOpenedAfter(long time) throws InterruptedException {
        return tunnels.openedAfter(time);
    }

    @Override
    public void close() {
        if (root) {
            calls.channels().close();
        }
    }
}
