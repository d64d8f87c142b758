package dev.quorate.diagnosis.evidence;

import dev.quorate.cluster.records.UnfinishedOperation;
import java.util.List;

/**
 * What the hosts show to be out of date in this machine's copy, if a diagnosis must use that copy all the same. A difference from it is
 * then no fault of the cluster.
 *
 * @param replacedAuthority whether its CA was replaced
 * @param endedOperations whether the hosts have no unfinished operation on record
 * @param updatable whether {@code cluster adopt --update} needs no further argument
 */
public record OutdatedCopy(boolean replacedAuthority, boolean endedOperations, boolean updatable) {
    /** {@code evidence} without what rests on the copy alone. */
    public ClusterEvidence removeFrom(ClusterEvidence evidence) {
        List<UnfinishedOperation> open = evidence.records().unfinished().stream()
                .filter(each -> !endedOperations || each.progress().state() == UnfinishedOperation.State.RUNNING)
                .toList();
        return evidence.withMembers(
                        evidence.members().stream().map(this::removeFrom).toList())
                .with(evidence.records().with(open))
                .with(updatable ? evidence.subject().outdated() : evidence.subject());
    }

    private MemberEvidence removeFrom(MemberEvidence member) {
        return new MemberEvidence(
                member.name(),
                member.state(),
                member.listed(),
                member.host(),
                member.problem(),
                member.findings().map(this::removeFrom));
    }

    private MemberFindings removeFrom(MemberFindings found) {
        CertificateFindings certificates = replacedAuthority
                ? new CertificateFindings(found.certificates().expired(), List.of())
                : found.certificates();
        return new MemberFindings(
                found.data(),
                found.reason(),
                List.of(),
                certificates,
                found.installation().atAnyAddress(),
                found.lastBackup(),
                found.management());
    }
}
