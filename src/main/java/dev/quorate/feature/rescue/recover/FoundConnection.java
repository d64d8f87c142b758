package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.records.RecordedRetirements;
import dev.quorate.cluster.shared.MemberLogin;
import dev.quorate.diagnosis.collect.AssessedCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ContainerSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.Session;
import dev.quorate.session.SettingLayers;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a cluster that was found over SSH the client that it would have after its adoption, so that one probe decides every verdict. It
 * uses tunnels where they are needed. If the operator has no certificate that works, it uses a member's, which stays in memory.
 */
record FoundConnection(SharedServices shared, EtcdSettings given) {

    private static final Failure NOT_OVER_TLS = Failure.of(
            ExitCode.BAD_CONNECTION,
            "TLS options were given, but the members' client URLs have http, so they serve clients without TLS, whatever their cert-file is");

    <T> T with(AssessedCluster found, AssessedClusters.Work<T> work) throws InterruptedException {
        ClusterSpec spec = found.known().orElseThrow().spec();
        try (ClusterHosts.Hosts hosts = shared.clusterHosts().open(spec)) {
            AssessedCluster connected = connect(found, spec, hosts);
            try (var _ = connected.client().orElse(null)) {
                return work.on(connected);
            }
        } finally {
            shared.hostTunnels().supply(spec.name(), Map.of());
        }
    }

    private AssessedCluster connect(AssessedCluster found, ClusterSpec spec, ClusterHosts.Hosts hosts)
            throws InterruptedException {
        EtcdSettings own = given.withEndpoints(ClientSettings.endpoints(spec)).withCluster(Optional.of(spec.name()));
        boolean hasTls = given.tls().configured();
        if (hasTls && !own.overTls()) {
            return tried(found, own.withTls(EtcdSettings.Tls.NONE), false).despite(NOT_OVER_TLS);
        }
        Optional<EtcdSettings.Tls> withoutFiles = ClientSettings.withoutFiles(spec);
        if (!hasTls) {
            return withoutFiles.isPresent()
                    ? tried(found, own.withTls(withoutFiles.get()), true)
                    : asMember(found, own, hosts);
        }
        AssessedCluster first = tried(found, own, true);
        if (first.obstacle().isEmpty() || withoutFiles.isPresent()) {
            return first;
        }
        first.client().ifPresent(EtcdClient::close);
        return asMember(found, own, hosts).despite(first.obstacle().get());
    }

    /** The certificate of one member may be what is broken, so the next is tried if no member accepts it. */
    private AssessedCluster asMember(AssessedCluster found, EtcdSettings own, ClusterHosts.Hosts hosts)
            throws InterruptedException {
        ClusterSpec spec = found.known().orElseThrow().spec();
        List<NodeSpec> inspected = spec.members().stream()
                .filter(member ->
                        found.unknown().orElseThrow().whyAssumed(member).isEmpty())
                .toList();
        AssessedCluster last = found;
        for (NodeSpec member : inspected) {
            MemberLogin.InMemory login;
            try {
                login = MemberLogin.read(spec, hosts, member, inspected);
            } catch (OperatorException e) {
                last = last.client().isPresent() ? last : found.failing(withoutLogin(e.failure()));
                continue;
            }
            last.client().ifPresent(EtcdClient::close);
            shared.hostTunnels().supply(spec.name(), login.files());
            last = tried(found, own.withTls(login.tls()), false);
            if (last.obstacle().isEmpty()) {
                break;
            }
        }
        return last;
    }

    private static Failure withoutLogin(Failure why) {
        return new Failure(
                "the members were not asked, because no member's certificate could be read: " + why.what(),
                "specify a client certificate with --cacert, --cert and --key",
                ExitCode.ERROR);
    }

    /**
     * The cluster with a client. It has an obstacle only if {@code settings} were refused in every handshake, or are unusable.
     *
     * @param repeatable whether a later command can connect in the same way, with flags
     */
    private AssessedCluster tried(AssessedCluster found, EtcdSettings settings, boolean repeatable)
            throws InterruptedException {
        EtcdClient client;
        try {
            client = shared.clients().connect(settings, new RecordedRetirements(shared.stateDirectory()));
        } catch (OperatorException e) {
            return found.failing(e.failure());
        }
        AssessedCluster connected = found.through(client, settings);
        return switch (ClusterProbe.probe(client, given.timeouts().dial())) {
            case ProbeResult.Nothing nothing ->
                nothing.replies().stream()
                        .flatMap(reply -> reply.failure().stream())
                        .filter(failure -> failure.refusal() == Refusal.TLS_FAILED)
                        .findFirst()
                        .map(connected::despite)
                        .orElse(connected);
            case ClusterState state ->
                repeatable && isSessionNeutral() && servesDirectly(client, state)
                        ? connected.advisedAtEndpoints()
                        : connected;
        };
    }

    /** Whether a command with only {@code --endpoints} could repair the cluster: it has no tunnels, and knows no hosts. */
    private static boolean servesDirectly(EtcdClient client, ClusterState state) {
        return state.votes().present()
                && state.split().isEmpty()
                && state.members().size() == client.endpoints().size()
                && client.endpoints().stream()
                        .noneMatch(endpoint -> endpoint.host().endsWith(ContainerSpec.TUNNEL_DOMAIN)
                                || client.fallback().entrance(endpoint).isPresent())
                && mayRead(client);
    }

    private static boolean mayRead(EtcdClient client) {
        try {
            client.keys().range(RangeRequest.HEALTH.withSerializable(true));
            return true;
        } catch (OperatorException _) {
            return false;
        }
    }

    /** Whether a command with {@code --endpoints} would use neither the context nor the login of another cluster. */
    private boolean isSessionNeutral() {
        Session standing = shared.sessions().standing();
        return standing.login().isEmpty()
                && standing.etcd().credentials().isEmpty()
                && standing.layers().base().filter(SettingLayers.Base::chosen).isEmpty();
    }
}
