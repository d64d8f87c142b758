package dev.quorate.diagnosis.evidence;

import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.hosts.RancherServer;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The logs of the members, and what container engines or Kubernetes report about those that do not serve.
 *
 * @param cluster empty if only the endpoints are known
 * @param logs by the name of the member, for those whose log could be read
 * @param servers by the name of the member, if k3s or RKE2 runs it
 */
public record RunEvidence(
        RunReports reports,
        Optional<ClusterSpec> cluster,
        Map<String, RecentErrors> logs,
        Map<String, RancherServer> servers) {

    public static final RunEvidence NONE = new RunEvidence(RunReports.NONE, Optional.empty());

    public RunEvidence(RunReports reports, Optional<ClusterSpec> cluster) {
        this(reports, cluster, Map.of());
    }

    public RunEvidence(RunReports reports, Optional<ClusterSpec> cluster, Map<String, RecentErrors> logs) {
        this(reports, cluster, logs, Map.of());
    }

    public Optional<RecentErrors> log(MemberEvidence member) {
        return Optional.ofNullable(logs.get(member.name()));
    }

    /** Whether somebody else or a package has installed etcd, as in every adopted cluster. */
    public boolean isAdopted() {
        return cluster.filter(spec -> isAdopted(spec)).isPresent();
    }

    public static boolean isAdopted(ClusterSpec spec) {
        return spec.etcd().source() instanceof EtcdSpec.Source.Present
                || spec.etcd().source() instanceof EtcdSpec.Source.Package;
    }

    /** The advice of the runtime of the members. */
    public MachineAdvice advice(AdviceTarget target) {
        return cluster.map(spec -> MemberRuntime.of(spec).advice(spec, target, reports))
                .orElse(() -> target);
    }

    public List<HostFact> of(MemberEvidence member) {
        return reports.of(member.name());
    }

    /** A problem of this kind, of any member. */
    public Optional<HostFact> first(HostFact.Kind kind) {
        return reports.problems().values().stream()
                .flatMap(List::stream)
                .filter(problem -> problem.kind() == kind)
                .findFirst();
    }

    /** Whether it has no volume, and its pod cannot get one now. */
    public boolean waitsForVolume(MemberEvidence member) {
        return member.isUnread(Refusal.NO_VOLUME)
                && of(member).stream().anyMatch(problem -> problem.kind() == HostFact.Kind.DATA_OUT_OF_REACH);
    }

    boolean hangs(MemberEvidence member) {
        return of(member).stream().anyMatch(problem -> problem.kind() == HostFact.Kind.HUNG);
    }

    /** Whether the owner of the members leaves {@code task} to Quorate. */
    public boolean allows(OwnerTask task) {
        return cluster.stream().allMatch(spec -> MemberOwner.of(spec).allows(task));
    }
}
