package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether an answer came from the members of a cluster. The name of the context does not show that, because its endpoints can be
 * changed. Neither does the cluster ID alone: members that start empty can get a new one, and all that have etcd's defaults share one.
 *
 * @param file read only if the ID does not decide; empty if the cluster has none
 * @param saved whether the cluster's context has an endpoint
 */
public record OwnEndpoints(
        ClusterDirectory directory, Supplier<Optional<ClusterSpec>> file, Predicate<Endpoint> saved) {
    private static final String DEFAULT_PEER_URL = "http://localhost:2380";

    /** For the cluster {@code name}. Only the session's own cluster is reached with the session's endpoints. */
    public static OwnEndpoints of(
            String name, Session session, ClusterDirectory directory, Supplier<Optional<ClusterSpec>> file) {
        boolean asSaved =
                !session.cluster().equals(Optional.of(name)) || session.layers().hasEndpointsOfBase();
        List<String> ofContext =
                session.layers().base().flatMap(base -> base.values().find(SettingName.ENDPOINTS)).stream()
                        .flatMap(text -> Stream.of(text.split(",")))
                        .map(text -> new Endpoint(text).authority())
                        .toList();
        return new OwnEndpoints(directory, file, endpoint -> asSaved || ofContext.contains(endpoint.authority()));
    }

    /** For the context in use. Empty if the command names endpoints, which may be those of another cluster. */
    public static Optional<OwnEndpoints> inUse(StateDirectory stateDirectory, Sessions sessions) {
        Session session = sessions.current();
        if (session.layers().line().has(SettingName.ENDPOINTS)) {
            return Optional.empty();
        }
        return session.cluster()
                .map(name -> of(
                        name,
                        session,
                        new ClusterDirectory(stateDirectory.cluster(name)),
                        () -> new ClusterChoice(stateDirectory, sessions)
                                .saved(name)
                                .map(KnownCluster::spec)));
    }

    /** @param listed the member list of {@code endpoint} */
    public boolean include(Endpoint endpoint, long clusterId, List<Member> listed) {
        List<String> peers = listed.stream()
                .flatMap(member -> member.peerUrls().stream())
                .filter(url -> !url.equals(DEFAULT_PEER_URL))
                .toList();
        boolean proxy = listed.stream().allMatch(member -> member.id() == 0);
        if (hasHad(clusterId) && (saved.test(endpoint) || proxy || !peers.isEmpty())) {
            return true;
        }
        Optional<ClusterSpec> spec = file.get();
        if (saved.test(endpoint) && (spec.isEmpty() || proxy || !hasKnownId())) {
            return true;
        }
        return spec.filter(cluster -> hasPeer(cluster, peers) || hasEndpoint(cluster, endpoint))
                .isPresent();
    }

    /** A member list without any member's status has nothing that could be recorded. */
    public boolean include(ClusterState state) {
        return state.answering().isEmpty()
                || state.answering().stream()
                        .anyMatch(endpoint -> include(endpoint, state.clusterId(), state.listed()));
    }

    private boolean hasHad(long id) {
        return new SeenRevision(directory).of(id).isPresent()
                || RecordCopies.in(directory)
                        .filter(record ->
                                record.clusterId() == id || record.retired().contains(id))
                        .isPresent();
    }

    private boolean hasKnownId() {
        return new SeenRevision(directory).exists()
                || RecordCopies.in(directory).isPresent();
    }

    private static boolean hasPeer(ClusterSpec cluster, List<String> urls) {
        return cluster.members().stream()
                .anyMatch(member -> urls.stream()
                        .anyMatch(url ->
                                isAt(member, new MemberUrls(cluster).advertisePeers(member), new Endpoint(url))));
    }

    private static boolean hasEndpoint(ClusterSpec cluster, Endpoint endpoint) {
        return ClientSettings.endpoints(cluster).stream()
                        .anyMatch(own -> own.authority().equals(endpoint.authority()))
                || cluster.members().stream()
                        .anyMatch(member -> member.isAt(endpoint.host())
                                && isAt(member, new MemberUrls(cluster).advertiseClients(member), endpoint));
    }

    private static boolean isAt(NodeSpec member, String advertised, Endpoint other) {
        return Stream.of(advertised.split(","))
                .map(Endpoint::new)
                .filter(own -> own.fault().isEmpty() && other.fault().isEmpty())
                .anyMatch(own ->
                        own.port() == other.port() && (own.host().equals(other.host()) || member.isAt(other.host())));
    }

    /** Says that {@code others} are not the cluster's, and how to reach it. Empty without a cluster file, which alone can show that. */
    public Optional<Failure> refusal(List<Endpoint> others) {
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return file.get()
                .map(cluster -> new Failure(
                        "%s %s to another cluster, not to %s"
                                .formatted(text(others), others.size() == 1 ? "belongs" : "belong", cluster.name()),
                        "to check %1$s, run 'recover %1$s --context %1$s --endpoints %2$s'; to check the other cluster, run 'connect %3$s' first"
                                .formatted(cluster.name(), text(ClientSettings.endpoints(cluster)), text(others)),
                        ExitCode.ERROR));
    }

    /** See {@link #refusal(List)}. */
    public Optional<Failure> refusal(ClusterState state) {
        return include(state) ? Optional.empty() : refusal(state.answering());
    }

    private static String text(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::text).collect(Collectors.joining(","));
    }
}
