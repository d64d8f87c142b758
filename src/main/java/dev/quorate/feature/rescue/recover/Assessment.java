package dev.quorate.feature.rescue.recover;

import dev.quorate.session.audit.AuditEvent;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is wrong with a cluster, and what to do.
 *
 * @param reasons the facts it follows from, besides the condition of each member
 * @param advice the recommended command first, then the alternatives; empty if there is nothing to do
 */
record Assessment(ClusterEvidence evidence, ClusterCondition condition, List<String> reasons, List<Advice> advice) {

    Assessment {
        reasons = List.copyOf(reasons);
        advice = List.copyOf(advice);
    }

    MemberCondition conditionOf(MemberEvidence member) {
        return condition == ClusterCondition.SPLIT
                ? Assessor.conditionInSplit(evidence, member)
                : evidence.conditionOf(member);
    }

    /** For the audit log: the condition, its reasons and the recommendation. */
    AuditEvent event() {
        Stream<String> members = evidence.members().stream()
                .filter(member -> conditionOf(member) != MemberCondition.SERVES)
                .map(member -> member.name() + ": " + conditionOf(member).text());
        Stream<String> recommended = advice.stream()
                .limit(1)
                .map(first -> "recommended: "
                        + (first.command().isEmpty() ? first.effect() : first.command() + " (" + first.effect() + ")"));
        return AuditEvent.of(
                AuditEvent.Kind.ASSESSMENT,
                condition.text(),
                Stream.of(members, reasons.stream(), recommended)
                        .flatMap(each -> each)
                        .toList());
    }
}
