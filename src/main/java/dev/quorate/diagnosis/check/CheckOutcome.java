package dev.quorate.diagnosis.check;

import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.finding.Finding;
import java.util.List;

/**
 * The result of one check. It has passed only if it has neither findings nor gaps.
 *
 * @param id the stable ID of the check and of its findings
 * @param topic the name under which the summary lists the check
 */
public record CheckOutcome(String id, String topic, List<Finding> findings, List<CheckGap> gaps) {

    public CheckOutcome {
        findings = List.copyOf(findings);
        gaps = List.copyOf(gaps);
    }

    public CheckOutcome with(UsableHints hints) {
        List<Finding> usable = findings.stream()
                .map(each -> new Finding(each.severity(), each.location(), each.message(), hints.in(each.remedy())))
                .toList();
        return new CheckOutcome(id, topic, usable, gaps);
    }

    /** Whether the check should have covered something, but could not. */
    public boolean unknown() {
        return gaps.stream().anyMatch(gap -> !gap.skipped());
    }

    public boolean skipped() {
        return gaps.stream().anyMatch(CheckGap::skipped);
    }
}
