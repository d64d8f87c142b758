package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.advice.Action;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Detects members whose names do not identify them. etcd accepts that, but no plan may restart or remove such a member by its name. */
final class NameDetector {

    private NameDetector() {}

    /** A new name needs a restart, which waits until all members serve, because it could cost the quorum. */
    static Optional<Problem> unusable(ClusterEvidence evidence) {
        List<Cause> causes = new ArrayList<>();
        Map<String, String> remedies = new LinkedHashMap<>();
        evidence.state().ifPresent(state -> {
            for (MemberState member : state.members()) {
                if (member.alias().isEmpty()
                        || member.alias().equals(member.member().name())
                        || state.isOverwritten(member)) {
                    continue;
                }
                causes.add(Cause.fact(Cause.Kind.SETTING, member.name(), described(member.member(), state.listed())));
                if (state.allServe() && remedies.isEmpty()) {
                    remedies.put(member.name(), remedy(member));
                }
            }
        });
        return Problem.ifAny(
                ClusterCondition.AT_RISK,
                causes,
                remedies.isEmpty() ? Repair.NONE : Repair.each(Action.CHANGE_SETTING, remedies));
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
