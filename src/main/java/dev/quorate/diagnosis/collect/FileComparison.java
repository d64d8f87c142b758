package dev.quorate.diagnosis.collect;

import dev.quorate.change.membership.CheckRepairable;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.rolling.ManifestGuards;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.SettingsEdits;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SafeDefaults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The stages of {@code cluster up} that write files, and the rehearsal of a repair, on the hosts of {@code members}. Only for a dry run;
 * it needs no quorum.
 *
 * @param onlySecrets whether to compare only who may read the keys and the data
 */
record FileComparison(Set<String> members, boolean onlySecrets) implements ClusterOperation {

    /** What differs, by the name of the member. */
    Map<String, List<HostFact>> run(OperationRunner operations, KnownCluster cluster) {
        Map<String, List<HostFact>> facts = new LinkedHashMap<>();
        for (StepOutcome outcome : members.isEmpty()
                ? List.<StepOutcome>of()
                : operations.preview().of(cluster, this).outcomes()) {
            facts.computeIfAbsent(outcome.step().target(), _ -> new ArrayList<>())
                    .addAll(facts(outcome));
        }
        if (!onlySecrets) {
            List<HostFact> lacking = lackingDefaults(cluster.spec());
            members.forEach(member ->
                    facts.computeIfAbsent(member, _ -> new ArrayList<>()).addAll(lacking));
        }
        return facts;
    }

    /** What an older or adopted cluster lacks of a new one, unless its file rules that out. */
    private static List<HostFact> lackingDefaults(ClusterSpec spec) {
        var defaults = new SafeDefaults(spec);
        MemberOwner owner = MemberOwner.of(spec);
        List<HostFact> facts = new ArrayList<>();
        Map<Setting, String> checks = defaults.corruptionChecks();
        if (owner.allows(OwnerTask.CONFIGURE) && checks.containsKey(Setting.INITIAL_CORRUPT_CHECK)) {
            facts.add(HostFact.of("no-corruption-check", defaults.command(checks)));
        }
        Map<Setting, String> lists = defaults.revocationLists();
        if (owner.allows(OwnerTask.CREATE) && !lists.isEmpty()) {
            facts.add(HostFact.of("no-revocation-list", defaults.command(lists)));
        }
        return facts;
    }

    private static List<HostFact> facts(StepOutcome outcome) {
        if (outcome.step() instanceof PreventEmptyStart && outcome.before() instanceof StepState.Blocked blocked) {
            return List.of(HostFact.relayed(HostFact.Kind.GUARD_REFUSED, blocked.reason(), blocked.remedy()));
        }
        List<HostFact> facts = new ArrayList<>();
        if (outcome.failure().isPresent() || outcome.before() instanceof StepState.Blocked) {
            facts.add(HostFact.of(HostFact.Kind.DRIFT_UNKNOWN, "some files cannot be compared"));
        }
        if (outcome.step() instanceof CheckRepairable) {
            CheckRepairable.problems(List.of(outcome))
                    .forEach(problem ->
                            facts.add(HostFact.relayed(HostFact.Kind.UNREPAIRABLE, problem.what(), problem.remedy())));
        } else if (outcome.failure().isPresent()) {
            facts.add(HostFact.of(
                    "unclear-drift", outcome.failure().get().failure().what()));
        } else if (outcome.before() instanceof StepState.Needed needed) {
            facts.add(HostFact.of(difference(outcome.step()), needed.why()));
        } else if (outcome.before() instanceof StepState.Done done && done.differs()) {
            done.warnings().forEach(warning -> facts.add(HostFact.of("unclear-drift", warning)));
        }
        return facts;
    }

    private static String difference(Step step) {
        if (step instanceof PreventEmptyStart || step instanceof SettingsEdits.GuardStep) {
            return "unguarded";
        }
        return step.exposesSecrets() ? "exposed-secret" : "drift";
    }

    @Override
    public String name() {
        return "doctor";
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.READS;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        ClusterStages stages = new ClusterStages(cluster, PlanOptions.NONE);
        if (onlySecrets) {
            return List.of(stages.prepareDirectories(), stages.distributeCertificates());
        }
        return cluster.inspectedTogether(List.of(
                CheckRepairable.of(cluster, false),
                stages.installEtcd(),
                stages.prepareDirectories(),
                stages.distributeCertificates(),
                stages.writeConfigurations(),
                stages.writeUnits(),
                stages.configureFirewalls(),
                stages.writeProfiles(),
                Stage.parallel(cluster.current(), member -> new PreventEmptyStart(member)),
                new ManifestGuards(cluster).compare()));
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        return cluster.members().stream()
                .filter(member -> members.contains(member.name()))
                .toList();
    }

    @Override
    public Risk risk(PlanReport preview) {
        return ClusterUp.asShown(preview);
    }
}
