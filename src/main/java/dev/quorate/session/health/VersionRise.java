package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rise of the cluster version that follows when the last member with the older etcd is removed. It ends the time in which an upgrade
 * can be taken back by replacing binaries. etcd does not wait for the member to join again.
 *
 * @param to the version of the oldest member that stays
 */
public record VersionRise(EtcdVersion to) {

    private static final String METRIC = "etcd_cluster_version";

    /**
     * A member that stays and does not respond may have the newer etcd too, so it does not count as preventing the rise.
     *
     * @param metrics of any members
     * @param upgrading whether an upgrade is known to be unfinished; decides if nothing shows the cluster version
     */
    public static Optional<VersionRise> without(
            List<String> leaving, ClusterState state, List<Metrics> metrics, boolean upgrading) {
        if (state.downgradeTarget().isPresent()) {
            return Optional.empty();
        }
        Optional<EtcdVersion> present = reported(metrics).or(() -> implied(state));
        return state.versions().entrySet().stream()
                .filter(running -> !leaving.containsAll(running.getValue()))
                .map(Map.Entry::getKey)
                .findFirst()
                // A cluster in which a member has never started has the version 3.0, and is not being upgraded.
                .filter(staying ->
                        present.map(now -> now.minor() + 1 == staying.minor()).orElse(upgrading))
                .map(VersionRise::new);
    }

    /** Asks the members that respond until one reports the cluster version. One that was replaced may lack the metric. */
    public static Optional<VersionRise> without(String leaving, ClusterState state, EtcdClient client) {
        List<Metrics> metrics = state.members().stream()
                .filter(MemberState::healthy)
                .flatMap(member -> member.endpoint().stream())
                .map(endpoint -> read(client, endpoint))
                .filter(found -> !found.of(METRIC).isEmpty())
                .limit(1)
                .toList();
        return without(List.of(leaving), state, metrics, false);
    }

    private static Metrics read(EtcdClient client, Endpoint endpoint) {
        try {
            return Metrics.parse(client.metrics(endpoint), List.of(METRIC));
        } catch (OperatorException e) {
            Tolerated.failure("read the cluster version at " + endpoint.text(), e);
            return Metrics.NONE;
        }
    }

    private static Optional<EtcdVersion> reported(List<Metrics> metrics) {
        return metrics.stream()
                .flatMap(each -> each.of(METRIC).stream())
                .filter(sample -> sample.value() == 1)
                .flatMap(sample -> EtcdVersion.parse(sample.label("cluster_version") + ".0").stream())
                .max(Comparator.naturalOrder());
    }

    /** The cluster version is that of the oldest member. Since etcd 3.6, the storage version follows it. */
    private static Optional<EtcdVersion> implied(ClusterState state) {
        if (state.members().stream().allMatch(member -> member.status().isPresent())) {
            return state.versions().keySet().stream().findFirst();
        }
        return state.members().stream()
                .flatMap(member -> member.status().stream())
                .flatMap(status -> EtcdVersion.parse(status.storage().version()).stream())
                .max(Comparator.naturalOrder());
    }

    /** To follow "it will". */
    public String effect() {
        return "let etcd raise the cluster version to %s, after which you cannot roll back by only replacing the binaries"
                .formatted(to.minorVersion());
    }
}
