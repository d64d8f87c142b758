package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Rollback;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.kubernetes.ControllerManagers;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.runner.RunRequest;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.cluster.records.OwnEndpoints;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.session.Session;
import dev.quorate.session.audit.PlanAudit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps the controller managers on the hosts of a cluster stopped while objects are written. If the program is killed meanwhile, the
 * moved manifests show that to the diagnosis and to the next restore.
 */
record ControllerPause(
        Invocation invocation, OperationRunner runner, KnownCluster cluster, ControllerManagers managers) {

    /** After a signal, the start waits so long for a stop that is under way. */
    private static final Duration TO_END_STOP = Duration.ofSeconds(15);

    /** Empty unless {@code client} leads to the cluster in use, and that has hosts. A copy of its data must not stop its controllers. */
    static Optional<ControllerPause> of(
            Invocation invocation, SharedServices shared, EtcdClient client, String prefix) {
        Session session = shared.sessions().current();
        return session.cluster()
                .flatMap(shared.clusterChoice()::saved)
                .filter(cluster -> MemberRuntime.of(cluster.spec()).site().hasSshHosts())
                .filter(cluster -> answers(cluster, session.etcd().endpoints().getFirst(), client))
                .map(cluster ->
                        new ControllerPause(invocation, shared.operations(), cluster, new ControllerManagers(prefix)));
    }

    private static boolean answers(KnownCluster cluster, Endpoint endpoint, EtcdClient client) {
        var listed = client.membership().list(false);
        return new OwnEndpoints(cluster.clusterDirectory(), () -> Optional.of(cluster.spec()), _ -> false)
                .include(endpoint, listed.header().clusterId(), listed.members());
    }

    /** Inspects the hosts, and returns whether all controller managers can be stopped. If only some can, a note says why. */
    boolean isPossible(ControllerRecords records) {
        Optional<String> obstacle = inspectHosts();
        if (obstacle.isEmpty() && managers.names().isEmpty()) {
            return false;
        }
        Optional<String> reason = obstacle.or(() -> managers.otherHost(records.leader(), records.apiServers())
                .map(host -> "the control plane also runs on " + Quoting.of(host)));
        reason.ifPresent(text -> invocation.note("kube-controller-manager will not be stopped: " + text));
        return reason.isEmpty();
    }

    private Optional<String> inspectHosts() {
        try {
            runner.preview().of(cluster, new StopControllerManagers(managers)).requireClear();
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure().what());
        }
    }

    /** Puts the manifests back however {@code work} ends. */
    <T> T during(Supplier<T> work) throws Exception {
        var stopEnded = new CountDownLatch(1);
        try (var _ = new Rollback(() -> startAfter(stopEnded))) {
            try {
                invocation.note("stopping kube-controller-manager");
                runner.run(RunRequest.of(invocation, cluster, new StopControllerManagers(managers))
                        .reportingTo(PlanListener.NONE));
            } finally {
                stopEnded.countDown();
            }
            return work.get();
        }
    }

    private void startAfter(CountDownLatch stopEnded) {
        try {
            var _ = stopEnded.await(TO_END_STOP.toSeconds(), TimeUnit.SECONDS);
            start();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** A failure is a note, so that it is also seen beside another one. */
    void start() throws InterruptedException {
        List<String> failed = failing(host -> {
            ControllerManagers.start(host, runner.access().tools().pause());
            return true;
        });
        if (!failed.isEmpty()) {
            invocation.note("warning: kube-controller-manager is still stopped on %s; %s"
                    .formatted(String.join(", ", failed), toStart()));
        } else if (!managers.stopped().isEmpty()) {
            invocation.note("starting kube-controller-manager again");
        }
    }

    /** @throws OperatorException if one that was stopped does not run in time */
    void awaitStarted() throws InterruptedException {
        List<String> failed = failing(
                host -> ControllerManagers.await(host, runner.access().tools().pause()));
        if (!failed.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "kube-controller-manager has not started again on " + String.join(", ", failed),
                    Hint.fix(toStart()).plus(", then ", Hint.repeat("run this command again to check the objects")));
        }
    }

    private String toStart() {
        return UsableHints.of(cluster.spec()).in("run 'kube restart %s'".formatted(cluster.name()));
    }

    /** Does {@code work} wherever one was stopped, and returns the hosts on which it has failed. */
    private List<String> failing(ParallelWork.Work<Host, Boolean> work) throws InterruptedException {
        PlanAudit audit = runner.access().auditor().plan(cluster.name());
        try (ClusterHosts.Hosts hosts = runner.access().hosts().open(cluster.spec())) {
            return ParallelWork.onHosts(managers.stopped(), member -> failure(audit.audited(hosts.of(member)), work))
                    .stream()
                    .flatMap(Optional::stream)
                    .toList();
        }
    }

    private static Optional<String> failure(Host host, ParallelWork.Work<Host, Boolean> work)
            throws InterruptedException {
        try {
            return work.on(host) ? Optional.empty() : Optional.of(host.name());
        } catch (OperatorException e) {
            return Optional.of("%s (%s)".formatted(host.name(), e.failure().what()));
        }
    }
}
