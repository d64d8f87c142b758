package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.diagnosis.detect.CheckTable;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.PastData;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.SizeLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Readings of members, for tests of the checks. */
public final class SampleReadings {

    private SampleReadings() {}

    /** The evidence of {@code doctor --no-hosts}. */
    public static ClusterEvidence evidence(ClusterState state, MemberHashes hashes, Readings readings, Instant now) {
        ProbeResult result = state.members().isEmpty() ? new ProbeResult.Nothing(List.of()) : state;
        return ClusterEvidence.ofEndpoints(
                        result,
                        "",
                        ServingEvidence.of(hashes, Map.of()),
                        Optional.empty(),
                        new LocalRecords(now, List.of(), List.of(), false, false))
                .with(new Depth(Depth.Level.MEMBERS, Duration.ZERO, Duration.ZERO), readings);
    }

    /** The outcome of the check with this ID. */
    static CheckOutcome outcome(String id, ClusterState state, Readings readings, Instant now) {
        return CheckTable.outcomes(evidence(state, MemberHashes.NONE, readings, now)).stream()
                .filter(outcome -> outcome.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    public static Readings of(Readings.Store store, Readings.Backups backups, Readings.Hosts hosts) {
        return new Readings(List.of(), store, backups, hosts, List.of());
    }

    public static Member member(long number) {
        return new Member(
                number,
                "etcd" + number,
                List.of("https://10.0.0." + number + ":2380"),
                List.of("https://10.0.0." + number + ":2379"),
                false);
    }

    public static MemberReadings readings(long number, EndpointStatus status) {
        return readings(number, status, "");
    }

    public static MemberReadings readings(long number, EndpointStatus status, String metrics) {
        MemberState state = new MemberState(
                member(number),
                Optional.of(new Endpoint("https://10.0.0." + number + ":2379")),
                Optional.of(status),
                Optional.empty(),
                Duration.ofMillis(2));
        MetricsPeriod period = new MetricsPeriod(Metrics.NONE, Metrics.parse(metrics), Duration.ofSeconds(10));
        return new MemberReadings(state, Optional.of(period), Optional.empty(), Optional.empty(), Readiness.READY);
    }

    public static MemberReadings silent(long number) {
        return MemberReadings.of(new MemberState(
                member(number),
                Optional.of(new Endpoint("https://10.0.0." + number + ":2379")),
                Optional.empty(),
                Optional.of(Failure.of(ExitCode.BAD_CONNECTION, "connection refused")),
                Duration.ZERO));
    }

    public static ResponseHeader header(long cluster) {
        return new ResponseHeader(cluster, 1, 100, 2);
    }

    public static EndpointStatus status(long cluster, long index) {
        return status(cluster, index, index, 20_000, 16_000);
    }

    public static EndpointStatus status(long cluster, long index, long applied, long size, long inUse) {
        return new EndpointStatus(header(cluster), "99.0.0", size, inUse, 1, index, 2, applied, false, List.of());
    }

    /** {@code seen} with the host of its first member and the recorded sizes. */
    public static ClusterEvidence with(
            ClusterEvidence seen, Optional<HostEvidence> firstHost, List<SizeLog.Entry> sizes) {
        List<MemberEvidence> withHost = new ArrayList<>(seen.members());
        withHost.set(
                0, new MemberEvidence("etcd1", withHost.getFirst().state(), true, firstHost, "", Optional.empty()));
        return new ClusterEvidence(
                seen.subject(),
                seen.client(),
                withHost,
                seen.site(),
                new PastData(sizes, Optional.empty(), Optional.empty()),
                seen.records(),
                seen.depth(),
                seen.settings(),
                seen.readings());
    }
}
