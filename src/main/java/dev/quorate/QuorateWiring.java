package dev.quorate;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.console.jobs.JobStatus;
import dev.quorate.console.jobs.Jobs;
import dev.quorate.console.run.ActiveQuestions;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.admin.access.AccessFeature;
import dev.quorate.feature.admin.cluster.ClusterFeature;
import dev.quorate.feature.admin.cluster.upgrade.UpgradeFeature;
import dev.quorate.feature.admin.context.ContextFeature;
import dev.quorate.feature.admin.hosts.HostsFeature;
import dev.quorate.feature.admin.maintenance.MaintenanceFeature;
import dev.quorate.feature.admin.member.MemberFeature;
import dev.quorate.feature.admin.pki.PkiFeature;
import dev.quorate.feature.admin.space.SpaceFeature;
import dev.quorate.feature.data.kube.KubeFeature;
import dev.quorate.feature.data.kv.KvFeature;
import dev.quorate.feature.data.lease.LeaseFeature;
import dev.quorate.feature.data.lock.LockFeature;
import dev.quorate.feature.data.mirror.MirrorFeature;
import dev.quorate.feature.data.watch.WatchFeature;
import dev.quorate.feature.observe.audit.AuditFeature;
import dev.quorate.feature.observe.check.CheckFeature;
import dev.quorate.feature.observe.clients.ClientsFeature;
import dev.quorate.feature.observe.doctor.DoctorFeature;
import dev.quorate.feature.observe.status.StatusFeature;
import dev.quorate.feature.observe.top.TopFeature;
import dev.quorate.feature.practice.drill.DrillFeature;
import dev.quorate.feature.practice.sandbox.SandboxFeature;
import dev.quorate.feature.rescue.recover.RecoverFeature;
import dev.quorate.feature.rescue.recover.plan.RecoveryPlansFeature;
import dev.quorate.feature.rescue.snapshot.SnapshotFeature;
import java.time.Clock;
import java.util.List;

/** The program's parts: its features, what they share, and the console that runs their commands. */
record QuorateWiring(SharedServices shared, ConsoleWiring console) implements AutoCloseable {

    /** Creates the parts of a program started by {@code start}. Closing them closes its connections. */
    static QuorateWiring of(ProgramStart start) {
        return of(start, new GrpcClients());
    }

    static QuorateWiring of(ProgramStart start, EtcdClientFactory clients) {
        return of(start, clients, Clock.systemUTC());
    }

    static QuorateWiring of(ProgramStart start, EtcdClientFactory clients, Clock system) {
        WorkingClock clock = new WorkingClock(system);
        ActiveQuestions questions = new ActiveQuestions(start.streams().questions(), clock);
        SharedServices shared =
                new SharedServices(start.environment(), clock, clients, questions, new HostQuestions(questions));
        SnapshotFeature snapshots = new SnapshotFeature(shared);
        StatusFeature status = new StatusFeature(shared, snapshots::lastSaved);
        Jobs jobs = new Jobs(shared::sessions, questions, clock);
        var console = new ConsoleWiring(
                shared,
                questions,
                (parser, dryRuns, inner) -> features(
                        shared,
                        snapshots,
                        status,
                        jobs,
                        new RecoverFeature(
                                shared,
                                snapshots::toRestore,
                                snapshots::toRestoreContext,
                                parser,
                                dryRuns,
                                inner,
                                snapshots::lastBackup)),
                status::versions,
                jobs);
        return new QuorateWiring(shared, console.forLine(start.arguments()));
    }

    /** The features, in the order in which help lists their commands. */
    private static List<Feature> features(
            SharedServices shared, SnapshotFeature snapshots, StatusFeature status, Jobs jobs, RecoverFeature recover) {
        return List.of(
                new ContextFeature(shared),
                new KvFeature(shared),
                new WatchFeature(shared),
                new LeaseFeature(shared),
                new LockFeature(shared),
                new KubeFeature(shared),
                new MemberFeature(shared, snapshots::save),
                new AccessFeature(shared, AuthWatchdogMain.command()),
                clusters(shared, snapshots, status),
                status,
                new UpgradeFeature(shared, snapshots::save),
                new DoctorFeature(shared, recover::diagnose),
                new TopFeature(
                        shared,
                        () -> jobs.running().stream().map(JobStatus::summary).toList()),
                new ClientsFeature(shared),
                new MaintenanceFeature(shared),
                new CheckFeature(shared),
                new MirrorFeature(shared),
                snapshots,
                recover,
                new RecoveryPlansFeature(shared, snapshots::save),
                new SpaceFeature(shared, snapshots::save),
                new PkiFeature(shared),
                new HostsFeature(shared),
                new AuditFeature(shared, recover.parser()),
                new SandboxFeature(shared),
                new DrillFeature(shared, snapshots::save, UpgradeFeature::withNewestRelease));
    }

    private static Feature clusters(SharedServices shared, SnapshotFeature snapshots, StatusFeature status) {
        return new ClusterFeature(
                shared,
                snapshots::save,
                status::print,
                new UpgradeFeature(shared, snapshots::save)::resume,
                new PkiFeature(shared)::resume);
    }

    @Override
    public void close() {
        shared.close();
    }
}
