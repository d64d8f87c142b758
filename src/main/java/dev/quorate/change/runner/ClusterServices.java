package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.change.tls.TlsProgress;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.AbsentHost;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.SeenRevision;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.audit.Auditor;
import dev.quorate.session.audit.PlanAudit;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Reaches the members and the hosts of a cluster, for the runner and for commands that need no plan. It takes no lock. */
public record ClusterServices(ClusterHosts hosts, OperationTools tools, Auditor auditor, SavedConnection saved) {

    /** How a client on this machine connects to the cluster. */
    public EtcdSettings connection(KnownCluster cluster) {
        EtcdSettings settings =
                ClientSettings.of(cluster.spec(), cluster.clusterDirectory(), cluster.pki(tools.clock()), saved);
        return ReachedMembers.of(cluster.spec(), tools.clients())
                .reachable(saved.login(cluster.spec())
                        .map(settings::withCredentials)
                        .orElse(settings));
    }

    /** A context for building plans in which no host can be contacted. */
    public OperationContext offline(KnownCluster cluster) {
        Function<NodeSpec, Host> absent = member -> new AbsentHost(
                member.name(),
                Path.of("/"),
                () -> OperatorException.of(
                        ExitCode.BAD_CONNECTION, "the plan depends on the host of " + member.name()));
        return reading(cluster, absent);
    }

    /** A context that can only look, for work that has no plan. */
    public OperationContext readOnly(KnownCluster cluster, Hosts open) {
        return reading(cluster, member -> new ReadOnlyHost(open.of(member)));
    }

    private OperationContext reading(KnownCluster cluster, Function<NodeSpec, Host> hostOf) {
        List<NodeLayout> members = cluster.layouts(hostOf);
        return new OperationContext(cluster, members, members, hostOf, tools.reading(), saved, tools.timestamp());
    }

    /** See {@code RecordedChange}. */
    public String console(KnownCluster cluster) throws InterruptedException {
        return LockOwner.recorded(tools, cluster.clusterDirectory());
    }

    /**
     * For a command that decides by the journal before it has a plan.
     *
     * @param repair see {@link ClusterOperation#isRepair}
     * @throws OperatorException if the copy on this machine is out of date, and was not updated
     */
    public void requireCurrentCopy(Invocation invocation, KnownCluster cluster, boolean repair)
            throws InterruptedException {
        copyCheck(invocation, cluster, repair ? RecordUse.REPAIR : RecordUse.CHANGE)
                .require(HostRecords.read(hosts, cluster, _ -> true));
    }

    /** For a command that needs the login or the CA before it has a plan: joins a cluster that is known only from {@code --file}. */
    public void joinIfNew(Invocation invocation, KnownCluster cluster) throws InterruptedException {
        if (cluster.isNew() && new LocalCopy(cluster).externalFile().isPresent()) {
            requireCurrentCopy(invocation, cluster, false);
        }
    }

    /** Works on the records of a rolling change. Takes no lock: the console that runs the change may hold it. */
    public <T> T withRecords(KnownCluster cluster, ParallelWork.Work<ChangeRecords, T> work)
            throws InterruptedException {
        try (Hosts open = hosts.open(cluster.spec())) {
            PlanAudit audit = auditor.plan(cluster.name());
            List<NodeLayout> members = cluster.layouts(member -> audit.audited(open.of(member)));
            return work.on(
                    new ChangeRecords(OperationContext.nodes(members), tools.here(), cluster.clusterDirectory()));
        }
    }

    /** The unfinished operations of which this machine or the hosts of {@code answering} know. */
    public UnfinishedSurvey unfinished(KnownCluster cluster, List<NodeLayout> answering) throws InterruptedException {
        return UnfinishedSurvey.of(
                cluster, UnfinishedOperations.of(cluster.clusterDirectory()), answering, tools.here());
    }

    /** {@code cluster} in the phase of its switch to TLS that the hosts show. Nothing is written. A running switch keeps its record current. */
    KnownCluster inActualPhase(Invocation invocation, KnownCluster cluster) {
        if (cluster.applied().tlsSwitch().isEmpty()
                || !cluster.isSwitchingToTls()
                || ClusterLock.holder(cluster.clusterDirectory()).isPresent()) {
            return cluster;
        }
        try (Hosts open = hosts.open(cluster.spec())) {
            TlsProgress progress = TlsProgress.read(readOnly(cluster, open));
            progress.notes().forEach(invocation::note);
            return cluster.foundIn(progress.actual());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Records the cluster's ID and revision, so that a later loss of data is noticed. */
    public void recordRevision(KnownCluster cluster) throws InterruptedException {
        new SeenRevision(cluster.clusterDirectory()).update(tools.clients().sharing(), () -> connection(cluster));
    }

    CopyCheck copyCheck(Invocation invocation, KnownCluster cluster, RecordUse use) {
        return new CopyCheck(invocation, cluster, use, new CopyCheck.Access(hosts, tools, saved));
    }
}
