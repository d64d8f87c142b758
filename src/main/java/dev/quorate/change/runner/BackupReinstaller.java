package dev.quorate.change.runner;

import dev.quorate.backup.destination.KnownDestinations;
import dev.quorate.backup.schedule.InstalledServices;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.schedule.BackupAgentLayout;
import dev.quorate.change.schedule.BackupAgentService;
import dev.quorate.change.schedule.InstallBackupAgent;
import dev.quorate.change.schedule.QuoratePackage;
import dev.quorate.change.schedule.ScheduleReader;
import dev.quorate.change.schedule.SnapshotSchedule;
import dev.quorate.change.schedule.StartBackupAgent;
import dev.quorate.change.schedule.StartTimer;
import dev.quorate.change.schedule.TestSchedule;
import dev.quorate.change.schedule.WriteBackupAgent;
import dev.quorate.change.schedule.WriteSchedule;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.StateDirectory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Gives a replaced member's host its snapshot timer and its backup agent back. This follows the replacement, and is not part of
 * its plan: a failure here must not make the operator replace the member again.
 */
public record BackupReinstaller(ClusterHosts hosts, OperationRunner operations, StateDirectory stateDirectory) {

    /** What one host has. */
    private record Services(Optional<SnapshotSchedule> timer, boolean agent) {
        static Services of(NodeLayout member) throws InterruptedException {
            return new Services(
                    ScheduleReader.on(member),
                    BackupAgentLayout.destinationOf(member).isPresent());
        }
    }

    /** An operation on the host of {@code member}, which the operator has agreed to with its replacement. */
    private record Installation(String member, BiFunction<OperationContext, NodeLayout, List<Step>> steps)
            implements ClusterOperation {

        @Override
        public String name() {
            return "snapshot schedule";
        }

        @Override
        public List<NodeSpec> hosts(ClusterSpec cluster) {
            return cluster.member(member).stream().toList();
        }

        @Override
        public List<Stage> plan(OperationContext cluster) {
            return cluster.reached().stream()
                    .flatMap(host -> steps.apply(cluster, host).stream())
                    .map(Stage::of)
                    .toList();
        }

        @Override
        public MemberAccess access() {
            return MemberAccess.READS;
        }

        @Override
        public boolean isAgreed() {
            return true;
        }

        @Override
        public Risk risk(PlanReport preview) {
            return new Risk.Disruption("the host of " + member + " will save backups again");
        }
    }

    public void run(Invocation invocation, KnownCluster cluster, String member) throws Exception {
        if (invocation.dryRun() || !MemberOwner.of(cluster.spec()).allows(OwnerTask.SCHEDULE)) {
            return;
        }
        Map<String, Services> found = new LinkedHashMap<>();
        HostReply.fromAll(hosts, cluster, Services::of)
                .forEach(reply -> reply.value().ifPresent(services -> found.put(reply.member(), services)));
        if (!found.containsKey(member)) {
            invocation.note("warning: cannot check the backups of " + member + "; run snapshot schedule status");
            return;
        }
        if (found.get(member).timer().isEmpty()) {
            installTimer(invocation, cluster, member, found.values());
        }
        if (found.values().stream().noneMatch(Services::agent)) {
            installAgent(invocation, cluster, member);
        }
    }

    /** The other hosts know a schedule for all members better than this machine, whose record may be outdated. */
    private void installTimer(Invocation invocation, KnownCluster cluster, String member, Collection<Services> all)
            throws Exception {
        Optional<InstalledServices.Service> own = new InstalledServices(cluster.clusterDirectory())
                .of(InstalledServices.Kind.TIMER, member)
                .filter(service -> !service.isForEveryMember() || all.size() == 1);
        Optional<SnapshotSchedule> shared = all.stream()
                .flatMap(services -> services.timer().stream())
                .filter(SnapshotSchedule::everyMember)
                .findFirst();
        if (own.isEmpty() && shared.isEmpty()) {
            return;
        }
        install(invocation, cluster, "snapshot timer", "snapshot schedule", new Installation(member, (_, host) -> {
            var files = new WriteSchedule(
                    new ScheduleLayout(host),
                    own.map(ScheduleReader::of).or(() -> shared).orElseThrow());
            // The timer comes before the test, so that snapshots are saved even while rclone is missing on the new
            // host.
            return List.of(files, new StartTimer(files.layout()), new TestSchedule(files));
        }));
    }

    private void installAgent(Invocation invocation, KnownCluster cluster, String member) throws Exception {
        String command = "snapshot schedule --continuous --member " + member;
        Optional<InstalledServices.Service> own =
                new InstalledServices(cluster.clusterDirectory()).of(InstalledServices.Kind.AGENT, member);
        if (own.isEmpty()) {
            if (!KnownDestinations.of(cluster.clusterDirectory()).all().isEmpty()) {
                invocation.note(
                        "warning: no backup agent was found on the hosts; if it ran on %s, install it again with its earlier flags: %s"
                                .formatted(member, command));
            }
            return;
        }
        install(invocation, cluster, "backup agent", command, new Installation(member, (context, host) -> {
            var layout = new BackupAgentLayout(host);
            QuoratePackage source =
                    own.get().sources().archive().map(QuoratePackage::archive).orElseGet(QuoratePackage::running);
            var program = new InstallBackupAgent(
                    layout, source, context.tools().here(), () -> WorkDirectory.in(stateDirectory));
            var files = new WriteBackupAgent(layout, new BackupAgentService(ScheduleReader.of(own.get())));
            return List.of(program, files, new StartBackupAgent(files, program));
        }));
    }

    private void install(
            Invocation invocation, KnownCluster cluster, String service, String command, Installation installation)
            throws Exception {
        String member = installation.member();
        invocation.note("Installing the %s on %s again.".formatted(service, member));
        try {
            operations.run(invocation, cluster, installation);
            invocation.note("The %s on %s works again.".formatted(service, member));
        } catch (OperatorException e) {
            invocation.note(
                    "warning: the %s on %s does not work: %s. Correct this, then run this command with its earlier flags: %s"
                            .formatted(service, member, e.failure().what(), command));
        }
    }
}
