package dev.quorate.change.stages;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.rolling.RollingStages;
import dev.quorate.change.step.host.PrepareLogDirectory;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterAuthority;
import java.util.List;
import java.util.function.UnaryOperator;

/** The one list of stages that make hosts ready to run their members. None of them touches a member's data. */
public record HostPreparation(OperationContext cluster, ClusterStages stages) {

    /** Refuses hosts that use another CA, before one is created on this machine. */
    public Stage checkAuthority() {
        return CheckPreconditions.of(
                        cluster.name(), cluster.inspectedTogether(List.of(stages.distributeCertificates())))
                .onlyIf(!cluster.keepsCertificates()
                        && (mayCreateAuthority()
                                || MemberRuntime.of(cluster.spec()).site().hasSshHosts()));
    }

    /** The stages that import the CA of the cluster file, and refuse hosts that do not work with the CA of this machine. */
    public List<Stage> importAuthority(PlanOptions options) {
        return List.of(
                stages.importAuthority(),
                checkAuthority().onlyIf(cluster.cluster().isNew() || mayCreateAuthority()),
                cluster.checkAuthority()
                        .onlyIf(!MemberRuntime.of(cluster.spec()).site().isLocal() || !options.outage()));
    }

    private boolean mayCreateAuthority() {
        return ClusterAuthority.of(cluster.spec()).stream().anyMatch(authority -> !authority.isKnown(cluster.pki()));
    }

    /** What is made on this machine for the hosts. */
    public List<Stage> here() {
        cluster.cluster().requireVersionIfNew();
        return List.of(stages.issueCertificates(), stages.fetchEtcd());
    }

    /** Lets etcd judge new settings or a new binary. Belongs between {@link #here} and {@link #onHosts}. */
    public Stage trialStart() {
        return stages.rolling().trialStart();
    }

    /**
     * Makes the hosts match the cluster file. The files of a member that serves and must be restarted for them are left to
     * {@link ClusterStages#restartOutdated} or {@link ClusterStages#moveMembers}, which must follow.
     */
    public List<Stage> onHosts() {
        if (!isConfigured()) {
            return withoutConfiguring();
        }
        RollingStages rolling = stages.rolling();
        UnaryOperator<Stage> ofUser = rolling.changesUser() ? rolling::withoutWaiting : UnaryOperator.identity();
        return onHosts(
                List.of(rolling.checkWaiting(), rolling.programs(stages.installEtcd())),
                List.of(ofUser.apply(stages.prepareDirectories()), ofUser.apply(prepareLogs())),
                rolling.certificates(stages.distributeCertificates()),
                List.of(
                        rolling.withoutWaiting(stages.writeConfigurations()),
                        rolling.withoutWaiting(stages.writeUnits()),
                        rolling.uploadPrograms()));
    }

    /** Like {@link #onHosts()}, but all files are written at once, and certificates that hosts keep need only work. */
    public List<Stage> onHostsForRepair() {
        if (!isConfigured()) {
            return withoutConfiguring();
        }
        return onHosts(
                List.of(stages.installEtcd()),
                List.of(stages.prepareDirectories(), prepareLogs()),
                List.of(stages.provideCertificates()),
                stages.writeEssentials());
    }

    private boolean isConfigured() {
        return MemberOwner.of(cluster.spec()).allows(OwnerTask.CONFIGURE);
    }

    private List<Stage> withoutConfiguring() {
        return List.of(stages.installEtcd(), stages.provideCertificates());
    }

    private List<Stage> onHosts(
            List<Stage> programs, List<Stage> directories, List<Stage> certificates, List<Stage> configuration) {
        return cluster.inspectedTogether(Stage.sequence(
                programs,
                List.of(stages.createUsers(), stages.admitUsers()),
                directories,
                List.of(stages.copyRevocationLists()),
                certificates,
                List.of(stages.recordInstallations(), CheckPeerTrust.of(cluster)),
                configuration,
                List.of(stages.configureFirewalls(), stages.writeProfiles())));
    }

    /** The stages that need something which only the operator can provide on a host. Inspect them before the first change. */
    public List<Stage> prerequisites() {
        return List.of(
                stages.checkAccounts(),
                stages.configureFirewalls(),
                prepareLogs(),
                CheckPeerName.of(cluster),
                stages.copyRevocationLists());
    }

    Stage prepareLogs() {
        return PrepareLogDirectory.of(OperationContext.nodes(cluster.reached()));
    }
}
