package dev.quorate.feature.observe.doctor;

import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.load.SyncTimes;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import java.util.ArrayList;
import java.util.List;

/** Presents the result of {@code doctor --measure-disk}. The operator has asked for the figures, so good ones are shown too. */
public final class DiskMeasurement {

    static final String ID = "measured-disk";

    private DiskMeasurement() {}

    public static CheckOutcome outcome(List<HostReply<SyncTimes>> replies) {
        Findings findings = new Findings();
        List<CheckGap> gaps = new ArrayList<>();
        for (HostReply<SyncTimes> reply : replies) {
            reply.value()
                    .ifPresent(times -> findings.add(
                            times.slow() ? Severity.WARNING : Severity.NOTE,
                            reply.member(),
                            times.text(),
                            times.slow() ? "give etcd a faster disk of its own" : "nothing; the disk is fast enough"));
            reply.failure().ifPresent(failure -> gaps.add(CheckGap.unknown(reply.member(), failure.what())));
        }
        return new CheckOutcome(ID, "disk speed", findings.worstFirst(), gaps);
    }
}
