package dev.quorate.change.stages;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.PrepareLogDirectory;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Stage;
import java.util.List;
import java.util.function.UnaryOperator;

/** The one list of stages that make hosts ready to run their members. None of them touches a member's data. */
public record HostPreparation(OperationContext cluster, ClusterStages stages) {

    /** Refuses hosts that use another CA, before one is created on this machine. */
    public Stage checkAuthority() {
        return CheckPreconditions.of(
                        cluster.name(), cluster.inspectedTogether(List.of(stages.distributeCertificates())))
                .onlyIf(!cluster.keepsCertificates()
                        && MemberRuntime.of(cluster.spec()).site().hasSshHosts());
    }

    /** What is made on this machine for the hosts. */
    public List<Stage> here() {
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
        CertificateTurns turns = new CertificateTurns(cluster);
        List<Stage> usual = onHosts(
                stages.distributeCertificates(),
                List.of(stages.writeConfigurations(), stages.writeUnits()),
                stages.rolling()::postponing,
                turns::postponing);
        return Stage.sequence(usual, List.of(stages.rolling().uploadPrograms(), turns.replace()));
    }

    /** Like {@link #onHosts()}, but all files are written at once, and certificates that hosts keep need only work. */
    public List<Stage> onHostsForRepair() {
        return onHosts(
                stages.provideCertificates(),
                stages.writeEssentials(),
                UnaryOperator.identity(),
                UnaryOperator.identity());
    }

    /**
     * @param ofMember is applied to the stages that write what a member is started with
     * @param ofCertificates is then applied to {@code certificates}
     */
    private List<Stage> onHosts(
            Stage certificates,
            List<Stage> configuration,
            UnaryOperator<Stage> ofMember,
            UnaryOperator<Stage> ofCertificates) {
        if (!MemberOwner.of(cluster.spec()).allows(OwnerTask.CONFIGURE)) {
            return List.of(stages.installEtcd(), stages.provideCertificates());
        }
        UnaryOperator<Stage> ofUser = stages.rolling().changesUser() ? ofMember : UnaryOperator.identity();
        return cluster.inspectedTogether(Stage.sequence(
                List.of(
                        ofMember.apply(stages.installEtcd()),
                        stages.createUsers(),
                        stages.admitUsers(),
                        ofUser.apply(stages.prepareDirectories()),
                        ofUser.apply(prepareLogs()),
                        ofCertificates.apply(ofMember.apply(certificates)),
                        stages.recordInstallations(),
                        CheckPeerTrust.of(cluster)),
                configuration.stream().map(ofMember).toList(),
                List.of(stages.configureFirewalls(), stages.writeProfiles())));
    }

    Stage prepareLogs() {
        return PrepareLogDirectory.of(OperationContext.nodes(cluster.reached()));
    }
}
