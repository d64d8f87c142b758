package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.UnformedCluster;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Detectors for what {@link StartRequirements} has found, and for what the next start of a member would do. */
final class StartDetectors {

    private StartDetectors() {}

    /** Every other repair of such a member fails until these are done. */
    static Optional<Problem> obstacles(ClusterEvidence evidence) {
        boolean any = !rejecting(evidence).isEmpty()
                || evidence.members().stream()
                        .anyMatch(member -> !StartObstacles.of(evidence, member).isEmpty());
        return Problem.when(any, Repair.of(StartDetectors::removeObstacles));
    }

    private static List<String> rejecting(ClusterEvidence evidence) {
        return evidence.names(member -> member.rejectsSetting() && keepsSetting(evidence, member));
    }

    /** A member that joins again gets a new initial-cluster, but keeps its other settings. */
    private static boolean keepsSetting(ClusterEvidence evidence, MemberEvidence member) {
        MemberCondition condition = evidence.conditionOf(member);
        if (condition.needsData()) {
            return !new UnformedCluster(evidence).isIncomplete()
                    && evidence.created()
                    && member.known()
                            .filter(KnownLogLine::isAboutInitialCluster)
                            .isEmpty();
        }
        return condition == MemberCondition.STOPPED || (condition == MemberCondition.RUNS && member.keepsFailing());
    }

    private static String settingRemedies(ClusterEvidence evidence) {
        return evidence.members().stream()
                .filter(MemberEvidence::rejectsSetting)
                .map(member -> member.settingRemedy().orElse("correct the setting that etcd rejects"))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static List<Advice> removeObstacles(Repairs repairs) {
        ClusterEvidence evidence = repairs.evidence();
        Map<String, List<String>> byCommand = new LinkedHashMap<>();
        Map<String, String> byHand = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members()) {
            List<HostFact> found = StartObstacles.of(evidence, member);
            String manual = found.stream()
                    .filter(each -> each.command().isEmpty())
                    .map(HostFact::remedy)
                    .distinct()
                    .collect(Collectors.joining("; "));
            String commands = found.stream()
                    .map(HostFact::command)
                    .filter(command -> !command.isEmpty())
                    .collect(Collectors.joining(" && "));
            if (!manual.isEmpty()) {
                byHand.put(member.name(), manual);
            }
            if (!commands.isEmpty()) {
                byCommand.computeIfAbsent(commands, _ -> new ArrayList<>()).add(member.name());
            }
        }
        List<Advice> steps = new ArrayList<>(
                Repair.each(Action.REMOVE_OBSTACLE, byHand).plan(repairs).steps());
        List<String> rejecting = rejecting(evidence);
        if (!rejecting.isEmpty()) {
            steps.add(repairs.step(
                    Action.CORRECT_SETTING,
                    rejecting,
                    evidence.subject().unknown().isPresent() ? "" : "in the cluster file, and ",
                    settingRemedies(evidence)));
        }
        byCommand.forEach((command, names) -> steps.add(repairs.machines().repairOwner(names, command)));
        return steps;
    }

    /** A recovery in place sets the flag itself, for one start. */
    static Optional<Problem> forceFlag(ClusterEvidence evidence) {
        if (evidence.site().recovery().isPresent()) {
            return Optional.empty();
        }
        List<Cause> causes = CheckTable.findings("force-new-cluster-flag", evidence).stream()
                .map(found -> Cause.of(Cause.Kind.FORCE_FLAG, found, found.message()))
                .toList();
        Map<String, String> places = new LinkedHashMap<>();
        evidence.forcedBy().forEach((member, files) -> places.put(member, String.join(" and ", files)));
        return Problem.ifAny(ClusterCondition.FORCE_FLAG, causes, Repair.each(Action.REMOVE_FORCE_FLAG, places));
    }
}
