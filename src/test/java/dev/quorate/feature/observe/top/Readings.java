package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Readings of a cluster of three members. */
final class Readings {

    private static final long QUOTA = 2_000_000_000;

    private Readings() {}

    /** etcd1 leads, etcd2 lags and has a full database, etcd3 does not answer. */
    static ClusterReading oneSilent() {
        return of(answering(1, 5000, 400_000_000), answering(2, 3500, 1_960_000_000), silent(3));
    }

    /** Only etcd1 answers, and it knows no leader. */
    static ClusterReading withoutQuorum() {
        return of(leaderless(1), silent(2), silent(3));
    }

    private static ClusterReading of(MemberState... members) {
        ClusterState state = new ClusterState(7, List.of(members), Optional.empty());
        List<MemberReading> readings = Stream.of(members)
                .map(member -> new MemberReading(
                        member,
                        Optional.empty(),
                        5000,
                        Optional.of(Duration.ofDays(20)),
                        List.of(
                                Optional.of(Duration.ofMillis(100)),
                                member.status().map(_ -> member.latency()))))
                .toList();
        return new ClusterReading(
                Optional.of("prod"),
                Instant.parse("2026-12-18T03:00:07Z"),
                state,
                readings,
                123_456,
                Optional.of(312.4),
                2,
                Duration.ofMinutes(3));
    }

    private static MemberState answering(long number, long index, long size) {
        return answering(number, status(number, index, size, 1, List.of("memberID:2 alarm:NOSPACE")));
    }

    private static MemberState leaderless(long number) {
        return answering(number, status(number, 5000, 1000, 0, List.of("etcdserver: no leader")));
    }

    private static MemberState answering(long number, EndpointStatus status) {
        return new MemberState(
                member(number),
                Optional.of(endpoint(number)),
                Optional.of(status),
                Optional.empty(),
                Duration.ofMillis(2));
    }

    private static MemberState silent(long number) {
        return new MemberState(
                member(number),
                Optional.of(endpoint(number)),
                Optional.empty(),
                Optional.of(Failure.of(ExitCode.BAD_CONNECTION, "no answer within 1.5 s")),
                Duration.ofMillis(1500));
    }

    private static EndpointStatus status(long number, long index, long size, long leader, List<String> errors) {
        return new EndpointStatus(
                new ResponseHeader(7, number, 123_456, 9),
                "3.6.16",
                size,
                size / 4,
                leader,
                index,
                9,
                index,
                false,
                errors,
                new EndpointStatus.Storage("3.6.0", QUOTA, Optional.empty()));
    }

    private static Member member(long number) {
        return new Member(
                number, "etcd" + number, List.of(), List.of(endpoint(number).text()), false);
    }

    private static Endpoint endpoint(long number) {
        return new Endpoint("https://10.0.0." + number + ":2379");
    }
}
