package dev.quorate;

import dev.quorate.access.AccessFeature;
import dev.quorate.authority.AuthorityFeature;
import dev.quorate.check.CheckFeature;
import dev.quorate.cluster.ClusterFeature;
import dev.quorate.cluster.StatusFeature;
import dev.quorate.context.ContextFeature;
import dev.quorate.doctor.DoctorFeature;
import dev.quorate.drill.DrillFeature;
import dev.quorate.etcd.grpc.JetcdClients;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.hosts.HostsFeature;
import dev.quorate.kube.KubeFeature;
import dev.quorate.kv.KvFeature;
import dev.quorate.lease.LeaseFeature;
import dev.quorate.lock.LockFeature;
import dev.quorate.maintenance.MaintenanceFeature;
import dev.quorate.member.MemberFeature;
import dev.quorate.mirror.MirrorFeature;
import dev.quorate.recover.RecoverFeature;
import dev.quorate.recover.plan.RecoveryPlansFeature;
import dev.quorate.sandbox.SandboxFeature;
import dev.quorate.shell.jobs.JobStatus;
import dev.quorate.shell.jobs.Jobs;
import dev.quorate.shell.run.ActiveQuestions;
import dev.quorate.snapshot.SnapshotFeature;
import dev.quorate.space.SpaceFeature;
import dev.quorate.time.WorkingClock;
import dev.quorate.timeline.TimelineFeature;
import dev.quorate.top.TopFeature;
import dev.quorate.upgrade.UpgradeFeature;
import dev.quorate.watch.WatchFeature;
import java.time.Clock;
import java.util.List;

/** The program's parts: its features, what they share, and the console that runs their commands. */
record QuorateWiring(SharedServices shared, ConsoleWiring console) implements AutoCloseable {

    /** Creates the parts of a program started by {@code start}. Closing them closes its connections. */
    static QuorateWiring of(ProgramStart start) {
        WorkingClock clock = new WorkingClock(Clock.systemUTC());
        ActiveQuestions questions = new ActiveQuestions(start.streams().questions(), clock);
        SharedServices shared = new SharedServices(
                start.environment(), clock, new JetcdClients(), questions, new HostQuestions(questions));
        SnapshotFeature snapshots = new SnapshotFeature(shared);
        StatusFeature status = new StatusFeature(shared, snapshots::lastSaved);
        Jobs jobs = new Jobs(shared::sessions, questions, clock);
        return new QuorateWiring(
                shared,
                new ConsoleWiring(
                        shared, questions, features(shared, snapshots, status, jobs), status::versions, jobs));
    }

    /** The features, in the order in which help lists their commands. */
    private static List<Feature> features(
            SharedServices shared, SnapshotFeature snapshots, StatusFeature status, Jobs jobs) {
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
                new DoctorFeature(shared, snapshots::last),
                new TopFeature(
                        shared,
                        () -> jobs.running().stream().map(JobStatus::summary).toList()),
                new MaintenanceFeature(shared),
                new CheckFeature(shared),
                new MirrorFeature(shared),
                snapshots,
                new RecoverFeature(shared, snapshots::last),
                new RecoveryPlansFeature(shared, snapshots::save),
                new SpaceFeature(shared, snapshots::save),
                new AuthorityFeature(shared),
                new HostsFeature(shared),
                new TimelineFeature(shared),
                new SandboxFeature(shared),
                new DrillFeature(shared, snapshots::save, UpgradeFeature::withVersion));
    }

    private static Feature clusters(SharedServices shared, SnapshotFeature snapshots, StatusFeature status) {
        return new ClusterFeature(
                shared,
                snapshots::save,
                status::print,
                new UpgradeFeature(shared, snapshots::save)::resume,
                new AuthorityFeature(shared)::resume);
    }

    @Override
    public void close() {
        shared.close();
    }
}
