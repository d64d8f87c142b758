package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.runner.RunRequest;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Starts, checks and ends drills.
 *
 * @param operations also connects to the hosts that are lost in a drill
 */
record DrillRunner(OperationRunner operations, EtcdClientFactory clients, Clock clock) {

    private static final Duration CHECK_EVERY = Duration.ofMillis(500);

    /** @param drill empty for a random one */
    DrillRecord start(Invocation invocation, KnownCluster cluster, Optional<Drill> drill, DrillTools tools)
            throws Exception {
        return drill.isPresent()
                ? startNamed(invocation, cluster, drill.get(), tools)
                : startSecret(invocation, cluster, tools);
    }

    private DrillRecord startNamed(Invocation invocation, KnownCluster cluster, Drill drill, DrillTools tools)
            throws Exception {
        DrillRules.requireNamed(invocation, cluster, drill);
        DrillRecord record = newRecord(cluster, drill, false);
        operations.run(invocation, cluster, new StartDrill(cluster, record, tools));
        return record;
    }

    /** Starts a drill that is chosen at random, without showing its steps. Other clusters are changed only after their plan is shown. */
    private DrillRecord startSecret(Invocation invocation, KnownCluster cluster, DrillTools tools) throws Exception {
        if (!DrillRules.isSandbox(cluster) || invocation.given(PlanHash.APPROVE)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a random drill does not show its plan, so it runs only on the sandbox and without --approve",
                    "run sandbox up, then drill start random sandbox");
        }
        // The upgrade needs a second release of etcd, and cannot be undone.
        List<Drill> drills = new ArrayList<>(EnumSet.complementOf(EnumSet.of(Drill.UPGRADE_STOPPED)));
        Drill drill = drills.get(RandomGenerator.getDefault().nextInt(drills.size()));
        DrillRecord record = newRecord(cluster, drill, true);
        if (invocation.dryRun()) {
            invocation.note("would save a snapshot and start a drill that is chosen at random");
        } else {
            invocation.note("saving a snapshot and breaking the sandbox; the steps are not shown");
            RunRequest start = RunRequest.of(invocation, cluster, new StartDrill(cluster, record, tools));
            operations.run(start.reportingTo(PlanListener.NONE)).requireClear();
        }
        return record;
    }

    /** The record of a new drill, if the cluster is ready for one. */
    private DrillRecord newRecord(KnownCluster cluster, Drill drill, boolean secret) throws InterruptedException {
        DrillRules.requireNoDrill(cluster);
        DrillRules.requireBuilt(cluster);
        String leader = checks(cluster).requireHealthy("a drill requires a healthy cluster");
        List<String> victims = drill.victims().among(List.copyOf(cluster.members(List.of())), leader);
        return new DrillRecord(
                drill, secret, mark(cluster), victims, cluster.document(), Optional.empty(), Optional.empty());
    }

    /** The time, or a later second if the last drill began in this one: its snapshot must not count as this drill's. */
    private String mark(KnownCluster cluster) {
        return Stream.iterate(clock.instant(), time -> time.plusSeconds(1))
                .map(PointInTime::inFileName)
                .filter(mark -> !Files.exists(DrillContext.snapshot(cluster.clusterDirectory(), mark)))
                .findFirst()
                .orElseThrow();
    }

    /** @param cluster is read again for each attempt, because a repair may change its file */
    DrillOutcomeView check(
            Supplier<KnownCluster> cluster, PassphraseSource passphrases, Duration timeout, boolean dryRun)
            throws InterruptedException {
        Instant deadline = clock.instant().plus(timeout);
        DrillOutcomeView outcome = check(cluster.get(), passphrases, dryRun);
        while (!outcome.passed() && clock.instant().isBefore(deadline)) {
            Sleeper.real().sleep(CHECK_EVERY);
            outcome = check(cluster.get(), passphrases, dryRun);
        }
        return outcome;
    }

    private DrillOutcomeView check(KnownCluster cluster, PassphraseSource passphrases, boolean dryRun)
            throws InterruptedException {
        DrillRecord record = DrillRecord.require(cluster);
        if (record.disaster().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the drill " + record.shownName() + " did not start completely",
                    "undo its changes: drill end " + cluster.name());
        }
        var login = new DrillLogin(cluster.clusterDirectory(), cluster.pki(clock), passphrases);
        List<DrillResult> results = checks(cluster).of(record, login, !dryRun);
        if (DrillResult.allPassed(results) && !dryRun) {
            // Read again: another console may have ended the drill meanwhile.
            record = DrillRecord.require(cluster).withRepair(clock.instant());
            record.write(cluster.clusterDirectory());
        }
        return new DrillOutcomeView(record, results);
    }

    void end(Invocation invocation, KnownCluster cluster, DrillTools tools) throws Exception {
        DrillRecord record = DrillRecord.require(cluster);
        operations.run(invocation, cluster, new EndDrill(cluster, record, tools));
        if (record.secret() && !invocation.dryRun()) {
            invocation.note("the drill was " + record.drill().word() + ": "
                    + record.drill().text());
        }
        if (!invocation.dryRun() && !cluster.isNew()) {
            checks(cluster).requireHealthy("the drill has ended, but the cluster is not fully repaired");
        }
    }

    private DrillChecks checks(KnownCluster cluster) {
        return new DrillChecks(clients, operations.access().connection(cluster), cluster);
    }

    /** Judges a cluster by what its members answer, however it was repaired. */
    private record DrillChecks(EtcdClientFactory clients, EtcdSettings settings, KnownCluster cluster) {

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
                                Hint.diagnose("run recover " + cluster.name()));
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
                    results.addAll(health(
                            client, state, record.before().spec().members().size()));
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

        private List<DrillResult> health(EtcdClient client, ClusterState state, int voters)
                throws InterruptedException {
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
                            "members",
                            healthy == wanted,
                            "%d of %d are healthy voting members".formatted(healthy, wanted)),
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
                    "%d of %d kept%s"
                            .formatted(fewest, all, fewest < all ? "; the rest were not in any snapshot" : ""));
        }
    }
}
