package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.records.RecordedRetirements;
import dev.quorate.diagnosis.collect.AssessedCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Session;
import dev.quorate.session.SettingLayers;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects to a cluster that was found over SSH, because only a client sees its load and the paths that clients use. Unless this machine
 * reaches a quorum or all members, their own hosts know more, and the cluster gets no client.
 */
record DirectConnection(SharedServices shared, EtcdSettings given) {

    <T> T with(AssessedCluster found, AssessedClusters.Work<T> work) throws InterruptedException {
        ClusterSpec spec = found.known().orElseThrow().spec();
        EtcdSettings settings = given.withEndpoints(spec.members().stream()
                .map(member -> new Endpoint(new MemberUrls(spec).advertiseClients(member)))
                .toList());
        if (settings.endpoints().stream().anyMatch(LoopbackRule::isLocal)
                || (settings.overTls() && !settings.tls().configured())) {
            return work.on(found);
        }
        if (!settings.overTls() && settings.tls().configured()) {
            return work.on(
                    found.failing(
                            Failure.of(
                                    ExitCode.BAD_CONNECTION,
                                    "TLS options were given, but the members' client URLs have http, so they serve clients without TLS, whatever their cert-file is")));
        }
        EtcdClient client;
        try {
            client = shared.clients().connect(settings, new RecordedRetirements(shared.stateDirectory()));
        } catch (OperatorException _) {
            return work.on(found);
        }
        try (client) {
            return work.on(tried(found, client, settings));
        }
    }

    /** The cluster with {@code client} if that is of use, and else with the reason, if the operator must know it. */
    private AssessedCluster tried(AssessedCluster found, EtcdClient client, EtcdSettings settings)
            throws InterruptedException {
        ProbeResult probed = ClusterProbe.probe(client, given.timeouts().dial());
        List<Failure> failures = failures(probed).toList();
        if (!failures.stream().allMatch(DirectConnection::hangs)) {
            return failures.stream()
                    .filter(each -> each.refusal() == Refusal.TLS_FAILED
                            || each.refusal().isAboutLogin())
                    .findFirst()
                    .map(found::failing)
                    .orElse(found);
        }
        boolean quorum = probed instanceof ClusterState seen && seen.votes().present();
        if (!failures.isEmpty() && !quorum && !allListen(client)) {
            return found;
        }
        if (probed instanceof ClusterState state) {
            if (!hasMembersOf(found.known().orElseThrow().spec(), state)) {
                return found;
            }
            Optional<Failure> refusal = failureOfRead(client).filter(each -> !hangs(each));
            if (refusal.isPresent()) {
                return refusal.filter(this::isWrongPassword).map(found::failing).orElse(found);
            }
        }
        AssessedCluster connected = found.through(client, settings);
        return quorum && isSessionNeutral() ? connected.advisedAtEndpoints() : connected;
    }

    /** Whether a command with {@code --endpoints} would use neither the context nor the login of another cluster. */
    private boolean isSessionNeutral() {
        Session standing = shared.sessions().standing();
        return standing.login().isEmpty()
                && standing.etcd().credentials().isEmpty()
                && standing.layers().base().filter(SettingLayers.Base::chosen).isEmpty();
    }

    /** A user may have few permissions. */
    private boolean isWrongPassword(Failure failure) {
        return given.credentials().isPresent()
                && failure.refusal().isAboutLogin()
                && failure.refusal() != Refusal.NOT_PERMITTED;
    }

    private static Stream<Failure> failures(ProbeResult probed) {
        return switch (probed) {
            case ClusterState state -> state.members().stream().flatMap(member -> member.failure().stream());
            case ProbeResult.Nothing nothing -> nothing.replies().stream().flatMap(reply -> reply.failure().stream());
        };
    }

    /** etcdctl on the hosts gets no password, so with one, this connection is better even if a member has left. */
    private boolean hasMembersOf(ClusterSpec spec, ClusterState state) {
        List<Member> started = state.listed().stream().filter(Member::started).toList();
        return state.split().isEmpty()
                && (started.size() == spec.members().size()
                        || given.credentials().isPresent())
                && started.stream()
                        .allMatch(member -> spec.member(member.name()).isPresent());
    }

    /** A member that accepts the connection and does not answer would not answer on its own host either. */
    private static boolean hangs(Failure failure) {
        return failure.exitCode() == ExitCode.BAD_CONNECTION && failure.refusal() != Refusal.TLS_FAILED;
    }

    private boolean allListen(EtcdClient client) throws InterruptedException {
        return EndpointQuery.ask(client.endpoints(), given.timeouts().dial(), client::listens).stream()
                .allMatch(reply -> reply.value().orElse(false));
    }

    private static Optional<Failure> failureOfRead(EtcdClient client) {
        try {
            client.keys().range(RangeRequest.HEALTH.withSerializable(true));
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure());
        }
    }
}
