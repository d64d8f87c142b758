package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Judges a cluster by what its members answer, however it was repaired. */
record DrillChecks(EtcdClientFactory clients, EtcdSettings settings, KnownCluster cluster) {

    /**
     * Returns the name of the leader.
     *
     * @param context begins the error message
     * @throws OperatorException if the cluster is not healthy
     */
    String requireHealthy(String context) throws InterruptedException {
        try (EtcdClient client = clients.connect(settings)) {
            ClusterState state = ClusterProbe.require(client, settings.timeouts());
            for (DrillResult result :
                    health(client, state, cluster.spec().members().size())) {
                if (!result.passed()) {
                    throw OperatorException.of(
                            ExitCode.ERROR,
                            "%s (%s: %s)".formatted(context, result.check(), result.found()),
                            "run recover " + cluster.spec().name());
                }
            }
            return state.leader().orElseThrow().name();
        }
    }

    /** @param mayWrite whether to try a write */
    List<DrillResult> of(DrillRecord record, DrillLogin login, boolean mayWrite) throws InterruptedException {
        List<DrillResult> results = new ArrayList<>();
        try {
            login.use(clients, settings, client -> {
                ClusterState state = ClusterProbe.require(client, settings.timeouts());
                results.addAll(
                        health(client, state, record.before().spec().members().size()));
                if (DrillResult.allPassed(results)) {
                    results.add(keys(client, state, record));
                }
                if (login.exists()) {
                    boolean out = login.locksOut(clients, settings);
                    results.add(new DrillResult(
                            "login", !out, out ? "root still has the lost password" : "root can log in again"));
                }
                if (DrillResult.allPassed(results) && mayWrite) {
                    client.endpoints().forEach(endpoint -> record.keys().writeFiller(client.at(endpoint)));
                    results.add(new DrillResult("new writes", true, "accepted by every member"));
                }
            });
        } catch (OperatorException e) {
            results.add(new DrillResult("requests", false, e.failure().what()));
        }
        return results;
    }

    private List<DrillResult> health(EtcdClient client, ClusterState state, int voters) throws InterruptedException {
        List<EndpointStatus> statuses =
                EndpointQuery.ask(client.endpoints(), settings.timeouts().command(), client.maintenance()::status)
                        .stream()
                        .flatMap(reply -> reply.value().stream())
                        .toList();
        int wanted = Math.max(voters, state.members().size());
        int healthy = state.leader().isPresent() ? state.votes().healthy() : 0;
        List<String> alarms = state.alarms().stream()
                .map(alarm -> alarm.type().name())
                .distinct()
                .toList();
        return List.of(
                new DrillResult(
                        "members", healthy == wanted, "%d of %d are healthy voting members".formatted(healthy, wanted)),
                same(
                        "one cluster ID",
                        statuses,
                        status -> Long.toHexString(status.header().clusterId())),
                same("one version", statuses, EndpointStatus::version),
                new DrillResult("alarms", alarms.isEmpty(), alarms.isEmpty() ? "none" : String.join(", ", alarms)));
    }

    private static DrillResult same(
            String check, List<EndpointStatus> statuses, Function<EndpointStatus, String> value) {
        List<String> values = statuses.stream().map(value).distinct().toList();
        return new DrillResult(check, values.size() == 1, String.join(", ", values));
    }

    /** Every member is read, because one of them may serve other data than the rest. */
    private static DrillResult keys(EtcdClient client, ClusterState state, DrillRecord record) {
        String check = "acknowledged writes";
        int all = 2 * DrillKeys.PER_GROUP;
        int fewest = all;
        for (MemberState member : state.members()) {
            EtcdClient one = client.at(member.endpoint().orElseThrow());
            int saved = record.keys().kept(one, DrillKeys.Group.BEFORE_SNAPSHOT);
            int kept = saved + record.keys().kept(one, DrillKeys.Group.AFTER_SNAPSHOT);
            int lost = record.drill().leavesOnlySnapshot() ? DrillKeys.PER_GROUP - saved : all - kept;
            if (lost > 0) {
                return new DrillResult(
                        check, false, "%d of %d are missing or wrong on %s".formatted(lost, all, member.name()));
            }
            fewest = Math.min(fewest, kept);
        }
        return new DrillResult(
                check,
                true,
                "%d of %d kept%s".formatted(fewest, all, fewest < all ? "; the rest were not in any snapshot" : ""));
    }
}
