package dev.quorate.feature.observe.clients;

import dev.quorate.session.health.Metrics;
import java.util.List;

/** What a member counts about its clients. The counts of refusals begin at its last start, and name nobody. */
record MemberCounters(String member, long watchStreams, long failedLogins, long deniedRequests) {

    private static final String WATCH_STREAMS = "etcd_debugging_mvcc_watch_stream_total";
    private static final String HANDLED = "grpc_server_handled_total";

    static MemberCounters of(String member, String page) {
        Metrics metrics = Metrics.parse(page, List.of(WATCH_STREAMS, HANDLED));
        return new MemberCounters(
                member,
                Math.round(metrics.value(WATCH_STREAMS).orElse(0.0)),
                Math.round(metrics.sum(
                        HANDLED,
                        sample -> sample.label("grpc_method").equals("Authenticate")
                                && sample.label("grpc_code").equals("InvalidArgument"))),
                Math.round(
                        metrics.sum(HANDLED, sample -> sample.label("grpc_code").equals("PermissionDenied"))));
    }
}
