package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MetricsPeriod;
import java.util.Set;

/** Finds calls that fail (both alerts {@code etcdHighNumberOfFailedGRPCRequests}). */
final class FailedRequestsCheck implements MemberCheck {

    private static final Set<String> FAILURES = Set.of(
            "Unknown",
            "FailedPrecondition",
            "ResourceExhausted",
            "Internal",
            "Unavailable",
            "DataLoss",
            "DeadlineExceeded");

    /** Minimum number of calls for a meaningful failure rate. */
    private static final double ENOUGH_CALLS = 20;

    @Override
    public void check(MemberReadings member, Findings findings) {
        member.metrics().ifPresent(period -> failedRequests(member.name(), period, findings));
    }

    private static void failedRequests(String member, MetricsPeriod period, Findings findings) {
        for (String method : period.after().labels("grpc_server_handled_total", "grpc_method")) {
            double all = handled(period, method, Set.of());
            double share = all < ENOUGH_CALLS ? 0 : handled(period, method, FAILURES) / all;
            String message = Math.round(share * 100) + "% of the " + method + " requests are failing";
            String remedy = "to find the cause, run host logs --hosts " + member;
            if (share > 0.05) {
                findings.blocker(member, message, remedy);
            } else if (share > 0.01) {
                findings.warning(member, message, remedy);
            }
        }
    }

    /** @param codes gRPC status codes of the calls to count; empty for all */
    private static double handled(MetricsPeriod period, String method, Set<String> codes) {
        return period.rise(
                "grpc_server_handled_total",
                sample -> sample.label("grpc_method").equals(method)
                        && (codes.isEmpty() || codes.contains(sample.label("grpc_code"))));
    }
}
