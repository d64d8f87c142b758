package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.QuotaUse;

/** Finds databases that are nearly full (alert {@code etcdDatabaseQuotaLowSpace}). */
final class QuotaCheck implements MemberCheck {

    @Override
    public void check(MemberReadings member, Findings findings) {
        QuotaUse.of(member.state(), member.quota())
                .ifPresent(use -> use.severity()
                        .ifPresent(severity -> findings.add(
                                severity,
                                member.name(),
                                use.text(),
                                "run 'space recover', or increase quota-backend-bytes")));
    }
}
