package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/** Detects members whose names do not identify them. etcd accepts that, but no plan may restart or remove such a member by its name. */
final class NameDetector {

    private NameDetector() {}

    /** A new name needs a restart, which waits until all members serve, because it could cost the quorum. */
    static Optional<Problem> unusable(ClusterEvidence evidence) {
        List<RosterRow> rows =
                RosterRow.all(evidence).filter(RosterRow::isMisnamed).toList();
        return Problem.ifAny(
                ClusterCondition.AT_RISK,
                rows.stream()
                        .map(row -> row.member().state().orElseThrow())
                        .map(own -> Cause.fact(
                                Cause.Kind.SETTING,
                                own.name(),
                                described(
                                        own.member(),
                                        evidence.state().orElseThrow().listed())))
                        .toList(),
                evidence.allServe() ? Repair.of(repairs -> rename(repairs, rows.getFirst())) : Repair.NONE);
    }

    private static List<Advice> rename(Repairs repairs, RosterRow row) {
        return repairs.mayConfigure() && !row.wrongSettings().isEmpty()
                ? repairs.members().correct(List.of(row.member()))
                : List.of(repairs.step(
                        Action.CHANGE_SETTING,
                        List.of(row.member().name()),
                        remedy(row.member().state().orElseThrow())));
    }

    private static String described(Member entry, List<Member> listed) {
        return "the member at %s has the name \"%s\", which %s"
                .formatted(
                        String.join(",", entry.peerUrls()),
                        entry.name(),
                        entry.sharesName(listed) ? "is also that of another member" : "Quorate cannot use");
    }

    private static String remedy(MemberState member) {
        return "set its name to %s, keep its data-dir (the default depends on the name), and restart etcd"
                .formatted(
                        member.alias().equals(member.member().hexId())
                                ? "one that no other member has"
                                : member.alias());
    }
}
