package dev.quorate.diagnosis.reading;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What one member reported; values that it did not report are empty.
 *
 * @param certificate the server certificate for clients; also empty without TLS
 * @param memberList the member list that this member itself has
 */
public record MemberReadings(
        MemberState state,
        Optional<MetricsPeriod> metrics,
        Optional<KnownCertificate> certificate,
        Optional<MemberList> memberList,
        Readiness readiness) {

    public static final String START_TIME = "process_start_time_seconds";

    /** The readings of a member if only its state is known. */
    public static MemberReadings of(MemberState state) {
        return new MemberReadings(state, Optional.empty(), Optional.empty(), Optional.empty(), Readiness.UNKNOWN);
    }

    /** Whether it responds, but serves its metrics and health checks on another port. */
    public boolean servesOnlyGrpc() {
        return readiness.equals(Readiness.ONLY_GRPC);
    }

    public String name() {
        return state.name();
    }

    public Optional<EndpointStatus> status() {
        return state.status();
    }

    /** Maximum size of its database in bytes, from its status since etcd 3.6, else from its metrics. */
    public Optional<Long> quota() {
        return MemberQuotas.of(state, metrics.map(MetricsPeriod::after));
    }

    /** By the member's clock at its start and this machine's {@code now}; zero if the member's is ahead. */
    public Optional<Duration> uptime(Instant now) {
        return metrics.flatMap(period -> period.after().value(START_TIME))
                .map(start -> Duration.ofSeconds(Math.max(0, now.getEpochSecond() - start.longValue())));
    }
}
