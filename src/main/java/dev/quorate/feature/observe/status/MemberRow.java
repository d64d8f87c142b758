package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.x509.Validity;
import dev.quorate.base.failure.Failure;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What {@code status} shows of one member of {@code cluster}. */
record MemberRow(MemberReadings readings, ClusterState cluster, Instant now) {

    static final List<String> COLUMNS =
            List.of("name", "endpoint", "role", "version", "db size", "in use", "lag", "latency", "alarms", "cert");

    /** A certificate that is valid for longer needs no attention. */
    static final int MANY_DAYS = 30;

    private static final String NONE = "-";

    MemberState state() {
        return readings.state();
    }

    /** The number of raft entries behind the highest index of any member. */
    Optional<Long> lag() {
        return readings.status().map(status -> cluster.raftIndex().orElse(0) - status.raftIndex());
    }

    List<Alarm> alarms() {
        return cluster.alarmsOf(state());
    }

    /** The whole days until its certificate expires; negative if it has expired. */
    Optional<Long> certificateDays() {
        return readings.certificate().map(certificate -> Validity.daysLeft(now, certificate.expires()));
    }

    /** Why it does not answer, or is not ready to serve clients. */
    Optional<String> problem() {
        return state().failure()
                .map(Failure::what)
                .or(() -> readings.readiness().problem().map(why -> "not ready: " + why))
                .map(problem -> readings.name() + ": " + problem);
    }

    List<String> cells() {
        MemberState state = state();
        Emphasis failed = state.healthy() ? Emphasis.NONE : Emphasis.BAD;
        return new Cells()
                .cell(Cell.of(state.name()).with(failed))
                .cell(Cell.orNone(state.endpoint().map(endpoint -> Cell.of(endpoint.authority())), NONE))
                .cell(Cell.of(state.role().toString()).with(failed))
                .cell(of(status -> Cell.of(status.version())))
                .cell(of(status -> Cell.size(status.dbSize())))
                .cell(of(status -> Cell.size(status.dbSizeInUse())))
                .cell(Cell.orNone(lag().map(Cell::of), NONE))
                .cell(of(_ -> Cell.duration(state.latency(), milliseconds(state.latency()))))
                .cell(Cell.of(alarmNames()).with(Emphasis.BAD))
                .cell(Cell.orNone(certificateDays().map(MemberRow::days), NONE));
    }

    String endpoint() {
        return state().endpoint().map(Endpoint::text).orElse(NONE);
    }

    private Cell of(Function<EndpointStatus, Cell> property) {
        return Cell.orNone(readings.status().map(property), NONE);
    }

    private String alarmNames() {
        return alarms().stream().map(alarm -> alarm.type().name()).collect(Collectors.joining(" "));
    }

    /** The time that a certificate has left. */
    static Cell days(long days) {
        if (days < 0) {
            return Cell.of(days).shownAs("expired").with(Emphasis.BAD);
        }
        return Cell.of(days).shownAs(days + " days").with(days > MANY_DAYS ? Emphasis.NONE : Emphasis.WARNING);
    }

    private static String milliseconds(Duration latency) {
        return String.format(Locale.ROOT, "%.1f ms", latency.toNanos() / 1e6);
    }
}
