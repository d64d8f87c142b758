package dev.quorate.feature.rescue.recover;

import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.Diagnosis;
import dev.quorate.session.health.QuotaUse;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is wrong with a cluster, and what to do.
 *
 * @param reasons the facts it follows from, besides the condition of each member
 * @param advice the recommended command first, then the alternatives; empty if there is nothing to do
 */
record Assessment(ClusterEvidence evidence, ClusterCondition condition, List<String> reasons, List<Advice> advice) {

    /** Begins the notes of the audit log that are advice. */
    static final String RECOMMENDED = "recommended: ";

    Assessment {
        reasons = List.copyOf(reasons);
        advice = List.copyOf(advice);
    }

    /** What all commands show: the diagnosis of the endpoints, made exact by this, with the risks that were found. */
    Diagnosis diagnosis() {
        Diagnosis exact = evidence.ofEndpoints().refinedTo(condition, reasons, advice);
        Diagnosis found = evidence.state()
                .map(state -> QuotaUse.addTo(exact, state, evidence.serving().quotas(), evidence.context()))
                .orElse(exact);
        for (MemberEvidence member : evidence.members()) {
            if (member.host().filter(HostEvidence::clockFarOff).isPresent()) {
                found = found.withRisk(
                        Severity.BLOCKER,
                        member.name() + ": certificates and leases do not work with its clock",
                        new Advice("", "correct the clock of " + member.name() + ", for example with NTP"));
            }
        }
        boolean full = evidence.members().stream().anyMatch(MemberEvidence::diskFull);
        return found.atLeast(full ? Severity.BLOCKER : Severity.NOTE)
                .atLeast(evidence.recovery().isPresent() ? Severity.WARNING : Severity.NOTE);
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
        Diagnosis found = diagnosis();
        Stream<String> recommended = found.steps().stream().map(step -> RECOMMENDED + step.text());
        return AuditEvent.of(
                AuditEvent.Kind.ASSESSMENT,
                found.condition().text(),
                Stream.of(members, found.reasons().stream(), recommended)
                        .flatMap(each -> each)
                        .toList());
    }
}
