package dev.quorate.diagnosis.evidence;

import dev.quorate.cluster.node.RunProblem;
import dev.quorate.diagnosis.result.Observation;
import java.util.List;
import java.util.Map;

/**
 * What container engines or Kubernetes report about the members that do not serve.
 *
 * @param problems by member
 * @param discards by member, the command that gives it an empty volume; empty if members are repaired on hosts
 * @param pods whether members have pods and volumes in place of hosts
 */
public record RunEvidence(Map<String, List<RunProblem>> problems, Map<String, String> discards, boolean pods) {

    public static final RunEvidence NONE = new RunEvidence(Map.of(), Map.of(), false);

    public List<RunProblem> of(MemberEvidence member) {
        return problems.getOrDefault(member.name(), List.of());
    }

    boolean hangs(MemberEvidence member) {
        return of(member).stream().anyMatch(problem -> problem.kind() == RunProblem.Kind.HUNG);
    }

    /** The checks that could not be made. */
    List<Observation> unknown(MemberEvidence member) {
        return of(member).stream()
                .filter(problem -> problem.kind() == RunProblem.Kind.UNKNOWN)
                .map(problem -> Observation.unknown(Observation.Subject.EXIT_REASON, member.name(), problem.what()))
                .toList();
    }
}
