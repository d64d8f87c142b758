package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.time.DurationText;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.schedule.BackupAgentLayout;
import dev.quorate.change.schedule.BackupAgentService;
import dev.quorate.change.schedule.CheckBackupLogin;
import dev.quorate.change.schedule.InstallBackupAgent;
import dev.quorate.change.schedule.QuoratePackage;
import dev.quorate.change.schedule.RemoveBackupAgent;
import dev.quorate.change.schedule.StartBackupAgent;
import dev.quorate.change.schedule.WriteBackupAgent;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.StateDirectory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Installs the continuous backup on the host of {@code member}. It is removed from the other hosts that can be reached, because a
 * destination takes only one backup agent.
 */
record BackupAgentChange(
        String member, BackupAgentService service, QuoratePackage source, StateDirectory stateDirectory)
        implements ClusterOperation {

    @Override
    public String name() {
        return "snapshot schedule";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        Map<Boolean, List<BackupAgentLayout>> hosts = cluster.reached().stream()
                .map(BackupAgentLayout::new)
                .collect(Collectors.partitioningBy(host -> host.member().name().equals(member)));
        BackupAgentLayout own = Objects.requireNonNull(hosts.get(true)).getFirst();
        InstallBackupAgent program =
                new InstallBackupAgent(own, source, cluster.tools().here(), () -> WorkDirectory.in(stateDirectory));
        WriteBackupAgent files = new WriteBackupAgent(own, service);
        return List.of(
                Stage.of(new CheckBackupLogin(cluster, own.member(), service.settings())),
                Stage.of(program),
                Stage.of(files),
                Stage.parallel(Objects.requireNonNull(hosts.get(false)), RemoveBackupAgent::new),
                Stage.of(new StartBackupAgent(files, program)));
    }

    @Override
    public boolean needs(NodeSpec other, KnownCluster cluster) {
        return other.name().equals(member);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                ("the host of %s will save every change to %s, save a snapshot every %s, and keep at least"
                                + " the newest %d snapshots%s")
                        .formatted(
                                member,
                                service.destination(member),
                                DurationText.text(service.settings().every()),
                                service.settings().keep(),
                                service.settings().logins().statement()));
    }

    @Override
    public String inputs() {
        return service + " " + source.identity();
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }
}
