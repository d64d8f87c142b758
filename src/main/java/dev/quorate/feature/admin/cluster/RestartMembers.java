package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.LoginCheck;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.change.up.RepairMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restarts members one after another while the others serve.
 *
 * @param members names of the members
 * @param resumed whether to continue an interrupted restart however old it is
 */
record RestartMembers(Set<String> members, RestartRules rules, boolean resumed) implements ClusterOperation {

    RestartMembers(Set<String> members, RestartRules rules) {
        this(members, rules, false);
    }

    RestartMembers {
        members = Set.copyOf(members);
    }

    @Override
    public String name() {
        return "cluster restart";
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public void survey(OperationContext cluster) {
        if (cluster.isDistant() && !cluster.cluster().isNew()) {
            cluster.etcd().connectInAdvance();
        }
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        List<Node> chosen = OperationContext.nodes(cluster.current()).stream()
                .filter(node -> members.contains(node.name()))
                .toList();
        if (chosen.isEmpty()) {
            requireJoined(cluster);
            return List.of();
        }
        RecordRestart record = new RecordRestart(cluster, chosen, resumed);
        ExpectedVotes expected = new ExpectedVotes(chosen, List.of());
        return List.of(
                Stage.of(record),
                Stage.oneByOne(
                        chosen,
                        node -> new RestartMember(
                                node,
                                List.of(record.order(node)),
                                cluster.etcd(),
                                expected,
                                rules.with(new LoginCheck(members::contains, false)))),
                Stage.of(cluster.awaitHealthy()),
                Stage.parallel(
                        chosen,
                        node -> new KeepRecord(
                                node.host(),
                                "delete record of restart",
                                ChangeRecords.restart(node),
                                Optional.empty())));
    }

    /** A member that has joined is missing from the plan only if its host cannot be used, which is reported anyway. */
    private void requireJoined(OperationContext cluster) {
        boolean joined = cluster.all().stream()
                .filter(layout -> !layout.joins())
                .map(layout -> layout.member().name())
                .anyMatch(members::contains);
        if (!joined) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s is not a member of %s yet"
                            .formatted(
                                    String.join(", ", members), cluster.spec().name()),
                    "run 'cluster up' to add it");
        }
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return cluster.isNew() || members.equals(Set.of(member.name()));
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        List<String> open = preview.outcomes().stream()
                .filter(outcome -> outcome.step().unwrapped() instanceof RestartMember
                        && outcome.failure().isEmpty()
                        && !(outcome.before() instanceof StepState.Done))
                .map(outcome -> outcome.step().target())
                .toList();
        return open.isEmpty()
                ? PlanSummary.STEPS
                : PlanSummary.of(
                        "restart " + StepDescription.inSentence(open) + (open.size() > 1 ? ", one at a time" : ""),
                        Listed.NONE);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return ClusterUp.asShown(preview);
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        String chosen = members.size() == cluster.spec().members().size()
                ? ""
                : RepairMembers.flags(members.stream().sorted().toList());
        return Optional.of(UnfinishedOperation.of(UnfinishedOperation.Kind.RESTART, name() + chosen, cluster.name()));
    }

    @Override
    public OperationKind kind() {
        return OperationKind.RESTART;
    }
}
