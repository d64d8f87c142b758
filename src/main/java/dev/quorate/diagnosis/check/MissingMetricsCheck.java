package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Reports members for which the checks that need metrics could not run. */
final class MissingMetricsCheck implements MemberCheck {

    @Override
    public void check(MemberReadings member, Findings findings) {
        if (member.status().isPresent() && member.metrics().isEmpty()) {
            findings.note(
                    member.name(),
                    "the metrics cannot be read, so latencies and error rates were not checked",
                    member.servesOnlyGrpc()
                            ? "its client port serves only gRPC; adopt the cluster, and set listen-metrics-urls to an address that this machine can reach"
                            : "increase --command-timeout, and check that /metrics is available at the member's client URL");
        }
    }
}
