package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import java.util.List;
import java.util.Set;

/** Finds slow calls, if members run with {@code --metrics=extensive} (alert {@code etcdGRPCRequestsSlow}). */
final class SlowRequestsCheck implements MemberCheck {

    private static final LatencyLimits LIMITS =
            new LatencyLimits("grpc_server_handling_seconds", LatencyLimits.NEVER, LatencyLimits.NEVER, 0.15);

    /** They read the whole database. */
    private static final Set<String> ALWAYS_SLOW = Set.of("Defragment", "HashKV");

    @Override
    public void check(MemberReadings member, Findings findings) {
        for (String method : methods(member)) {
            LIMITS.exceeded(
                            member,
                            sample -> sample.label("grpc_type").equals("unary")
                                    && sample.label("grpc_method").equals(method))
                    .ifPresent(slow -> findings.add(slow.finding(
                            method + " requests take up to " + slow.time(),
                            "request less data at a time, and check the member's disk and CPU")));
        }
    }

    static boolean isMeasured(MemberReadings member) {
        return !methods(member).isEmpty();
    }

    private static List<String> methods(MemberReadings member) {
        return member.metrics().stream()
                .flatMap(period -> period.after().labels(LIMITS.histogram() + "_bucket", "grpc_method").stream())
                .filter(method -> !ALWAYS_SLOW.contains(method))
                .toList();
    }
}
