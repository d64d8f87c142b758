package dev.quorate.change.up;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.NodeSpec;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the plan of {@code whole} for some {@code members} only, so the others may be broken. It is given the settings that were last
 * applied, and records none.
 */
public record RepairMembers(ClusterUp whole, Set<String> members) implements ClusterOperation {

    /** The flags that limit {@code cluster up} to {@code members}, each with a space before it. */
    public static String flags(Collection<String> members) {
        return members.stream().map(name -> " --member " + Quoting.of(name)).collect(Collectors.joining());
    }

    @Override
    public String name() {
        return whole.name() + flags(members);
    }

    @Override
    public MemberAccess access() {
        return whole.access();
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        if (cluster.cluster().isNew()) {
            throw refusal(cluster.name() + " has not been created yet");
        }
        if (cluster.all().stream().anyMatch(member -> member.move().isPresent())
                || cluster.cluster().isSwitchingToTls()) {
            throw refusal("a change of the members' names, addresses, directories or TLS is unfinished");
        }
        OperationContext named = named(cluster);
        return named.reached().isEmpty() ? List.of() : whole.plan(named);
    }

    private static OperatorException refusal(String reason) {
        return OperatorException.of(ExitCode.INVALID_INPUT, reason, "run 'cluster up' without --member");
    }

    private OperationContext named(OperationContext cluster) {
        return cluster.only(cluster.reached().stream()
                .filter(member -> members.contains(member.name()))
                .toList());
    }

    @Override
    public Stage prerequisites(OperationContext cluster) {
        return whole.prerequisites(named(cluster));
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return members.contains(member.name());
    }

    @Override
    public boolean succeedsWithout(NodeSpec member) {
        return !members.contains(member.name());
    }

    @Override
    public boolean keepsRunning(NodeSpec member) {
        return members.contains(member.name());
    }

    @Override
    public Optional<Step> check(NodeLayout member, Set<String> unreachable) {
        return members.contains(member.name()) ? whole.check(member, unreachable) : Optional.empty();
    }

    @Override
    public OperationKind kind() {
        return OperationKind.RESTART;
    }

    @Override
    public Risk risk(PlanReport preview) {
        return whole.risk(preview);
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) throws Exception {
        whole.ending().of(invocation, cluster);
    }
}
