package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;

/** Finds members that advertise 0.0.0.0 or localhost to clients. */
final class WildcardUrlCheck implements DoctorCheck {

    private static final String REMEDY = "set advertise-client-urls to an address or name that clients can reach";

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            member.member().wildcardClientUrl().ifPresent(text -> findings.warning(member.name(), text, REMEDY));
            member.onlyLocalClientUrls().ifPresent(text -> findings.note(member.name(), text, REMEDY));
        }
    }
}
