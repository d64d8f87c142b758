package dev.quorate.diagnosis.vet;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.LogReason;
import dev.quorate.cluster.node.RecentErrors;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.repair.Repairs;
import java.util.List;
import java.util.Optional;

/** A step that can run, but that the logs of the members show to be useless, is not the first step. */
record GoalCheck(Planner planner) {

    RepairOptions of(RepairOptions options) {
        if (options.next().isEmpty()) {
            return options;
        }
        Advice first = options.next().getFirst();
        if (first.action() == Action.DIAGNOSE_SLOWLY
                && options.all().size() > 1
                && (allLogErrors() || revert(MemberCondition.RUNS).isPresent())) {
            return of(options.alternatives());
        }
        if (first.action() == Action.READ_LOGS) {
            return explained().or(options);
        }
        boolean tried = !first.canBeTried() || evidence().records().dryRuns().containsKey(first.command());
        return first.action() == Action.START_MEMBERS && tried ? start(first, options) : options;
    }

    private ClusterEvidence evidence() {
        return planner.repairs().evidence();
    }

    /** Nobody needs to read the logs for an error that is already quoted and understood. */
    private RepairOptions explained() {
        return RecentErrors.cause(
                        evidence().members(condition -> condition != MemberCondition.SERVES).stream()
                                .flatMap(member -> evidence().site().runs().log(member).stream()),
                        evidence().records().now())
                .filter(known -> !known.namesMember())
                .map(known -> planner.repairs().step(Action.FOLLOW_LOG_REMEDY, known.remedy()))
                .or(() -> revert(MemberCondition.RUNS))
                .map(RepairOptions::of)
                .orElse(RepairOptions.NONE);
    }

    /** Empty unless all members in {@code condition} have had the same change since they last served. */
    private Optional<Advice> revert(MemberCondition condition) {
        List<String> remedies = evidence().members(condition::equals).stream()
                .map(member -> evidence().changesOf(member).stream()
                        .map(HostFact::remedy)
                        .findFirst()
                        .orElse(""))
                .distinct()
                .toList();
        return remedies.size() == 1 && !remedies.getFirst().isEmpty()
                ? Optional.of(
                        planner.repairs().step(Action.CHANGE_SETTING, evidence().names(condition), remedies.getFirst()))
                : Optional.empty();
    }

    /** Members that keep logging an error are not just busy. */
    private boolean allLogErrors() {
        List<MemberEvidence> silent = evidence().members(MemberCondition.RUNS::equals);
        return !silent.isEmpty()
                && silent.stream()
                        .allMatch(member -> evidence().site().runs().log(member).stream()
                                .flatMap(log -> log.telling().stream())
                                .anyMatch(error -> error.times() > 1));
    }

    /** The log cannot show that the cause has been fixed since, so the start stays on offer, and a rebuild does not come first. */
    private RepairOptions start(Advice start, RepairOptions options) {
        int exits = evidence().members(MemberCondition.STOPPED::equals).stream()
                .mapToInt(this::sameExits)
                .min()
                .orElse(0);
        if (exits < 2) {
            return options;
        }
        Repairs repairs = planner.repairs();
        List<String> rebuildable = FailedRepairCheck.rebuildable(evidence(), Optional.empty());
        return RepairOptions.of(options.all().getFirst().rest())
                .precededBy(List.of(
                        knownRemedy()
                                .map(remedy -> repairs.step(Action.FOLLOW_LOG_REMEDY, start.members(), remedy))
                                .or(() -> revert(MemberCondition.STOPPED))
                                .orElseGet(
                                        () -> repairs.step(
                                                Action.FIX_EXIT,
                                                start.members(),
                                                Integer.toString(exits),
                                                rebuildable.isEmpty()
                                                        ? ""
                                                        : "; the error points to damaged data, so unless you find another cause, rebuild the member as shown below")),
                        start.onlyIf(Precondition.Kind.CAUSE_FIXED)))
                .or(new RuntimeCheck(repairs)
                        .of(planner.withPrerequisites(
                                RepairOptions.of(repairs.members().rebuildEach(rebuildable)))))
                .or(options.alternatives());
    }

    /** Empty if it takes other members, which may not be there. */
    private Optional<String> knownRemedy() {
        return evidence().members(MemberCondition.STOPPED::equals).stream()
                .flatMap(member -> member.known().stream())
                .filter(line -> line.kind() == KnownLogLine.Kind.CAUSE && !line.namesMember())
                .map(KnownLogLine::remedy)
                .findFirst();
    }

    /** Zero if the start also repairs something, or if the checks have shown that the cause is gone. */
    private int sameExits(MemberEvidence member) {
        boolean unchanged = member.findings()
                .filter(found -> !found.reason().isEmpty() && !LogReason.isCheckedBeforeStart(found.reason()))
                .filter(found -> found.installation().version().isPresent()
                        && found.newerCluster().isEmpty())
                .isPresent();
        int logged = evidence()
                .site()
                .runs()
                .log(member)
                .map(RecentErrors::sameExits)
                .orElse(0);
        // Long stack traces push the earlier exits out of the lines that were read.
        return unchanged && !member.misconfigured() && member.obstacles().isEmpty()
                ? Math.max(logged, member.failedRestarts())
                : 0;
    }
}
