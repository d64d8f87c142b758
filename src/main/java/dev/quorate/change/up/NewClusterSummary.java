package dev.quorate.change.up;

import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes a cluster that is to be built by its settings, because the steps are always the same. */
final class NewClusterSummary {

    private NewClusterSummary() {}

    /** Empty if the cluster exists, or if the plan would replace lines that the hosts have. */
    static Optional<PlanSummary> of(KnownCluster cluster, PlanReport preview) {
        boolean startsAll = preview.outcomes().stream()
                .filter(outcome -> outcome.step().unwrapped() instanceof StartMember)
                .noneMatch(outcome -> outcome.before() instanceof StepState.Done);
        boolean replaces = preview.outcomes().stream()
                .flatMap(outcome -> outcome.changes().stream())
                .anyMatch(change -> change instanceof Change.LineChange line && !line.added());
        return cluster.isNew() && startsAll && !replaces ? Optional.of(of(cluster.spec())) : Optional.empty();
    }

    private static PlanSummary of(ClusterSpec spec) {
        FirewallSpec.Kind firewall = spec.firewall().kind();
        return PlanSummary.of("build " + spec.name(), Listed.NONE)
                .with(
                        Topic.CREATES,
                        List.of(
                                "members: "
                                        + StepDescription.list(spec.members().stream()
                                                .map(NodeSpec::name)
                                                .toList()),
                                "client port %d (TLS: %s), peer port %d (TLS: %s)"
                                        .formatted(
                                                spec.configuration().ports().client(),
                                                spec.tls().clients().word(),
                                                spec.configuration().ports().peer(),
                                                spec.tls().peers().word())))
                .with(
                        Topic.CREATES,
                        MemberRuntime.of(spec).site().hasSshHosts()
                                ? spec.members().stream()
                                        .map(member -> onHost(spec, member))
                                        .toList()
                                : List.of())
                .with(
                        Topic.CREATES,
                        firewall == FirewallSpec.Kind.NONE
                                ? List.of()
                                : List.of(
                                        "firewall rules for " + firewall.name().toLowerCase(Locale.ROOT)));
    }

    private static String onHost(ClusterSpec spec, NodeSpec member) {
        ServiceSpec service = member.overrides().service().orElse(spec.service());
        return "service %s, as user %s, with programs in %s and data in %s"
                .formatted(
                        service.name(),
                        service.account().user(),
                        member.overrides().files().programs().orElse(spec.etcd().directory()),
                        member.overrides()
                                .path(Setting.DATA_DIR)
                                .orElse(spec.configuration().dataDirectory()));
    }
}
