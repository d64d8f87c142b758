package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import java.util.Locale;

/** Finds members that are close to their limit of open files. */
final class OpenFilesCheck implements MemberCheck {

    private static final double OPEN_FILES = 0.8;

    @Override
    public void check(MemberReadings member, Findings findings) {
        member.metrics().ifPresent(period -> {
            double open = period.after().value("process_open_fds").orElse(0.0);
            double max = period.after().value("process_max_fds").orElse(Double.MAX_VALUE);
            if (open > OPEN_FILES * max) {
                findings.warning(
                        member.name(),
                        String.format(Locale.ROOT, "the member has %.0f open files, and its limit is %.0f", open, max),
                        "increase LimitNOFILE in the systemd unit, or find the clients that never disconnect");
            }
        });
    }
}
