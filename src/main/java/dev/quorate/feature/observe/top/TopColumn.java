package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.feature.observe.top.TopCell.Limits;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.session.health.Role;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What is shown of each member, from left to right. */
enum TopColumn {
    NAME("NAME", 0, "name of the member", member -> text(member.state().name())),
    ROLE("ROLE", 0, "raft role, or unreachable if the member does not respond", TopColumn::role),
    VERSION(
            "VERSION",
            3,
            "version of etcd",
            member -> member.status().map(TopColumn::version).orElse(TopCell.UNKNOWN)),
    LATENCY(
            "LATENCY",
            2,
            "duration of the last status requests; x means no response",
            member -> TopCell.seconds(
                    member.status().map(_ -> member.state().latency().toNanos() / 1e9), new Limits(0.5, 1))),
    INDEX(
            "RAFT INDEX",
            14,
            "index of the member's newest raft entry",
            member -> member.status()
                    .map(status -> new TopCell(Cell.of(status.raftIndex()), status.raftIndex(), Emphasis.NONE))
                    .orElse(TopCell.UNKNOWN)),
    LAG(
            "LAG",
            0,
            "raft entries by which the member is behind the leader",
            member -> TopCell.number(member.lag(), new Limits(1000, 5000))),
    UNAPPLIED(
            "UNAPPLIED",
            13,
            "raft entries that the member has received but not applied",
            member -> TopCell.number(member.unapplied(), new Limits(1000, 5000))),
    DATABASE(
            "DB",
            0,
            "size of the database file as a percentage of the quota",
            member -> TopCell.percent(member.full(), new Limits(0.80, 0.95))),
    SIZE(
            "DB SIZE",
            7,
            "size of the database file",
            member -> TopCell.bytes(member.status().map(EndpointStatus::dbSize))),
    IN_USE(
            "IN USE",
            8,
            "the part of the file that contains data; defrag frees the rest",
            member -> TopCell.bytes(member.status().map(EndpointStatus::dbSizeInUse))),
    QUOTA("QUOTA", 9, "maximum size of the database file", member -> TopCell.bytes(member.quota())),
    FSYNC(
            "FSYNC",
            1,
            "WAL fsync time, 99th percentile; should stay below 10 ms",
            member -> slowest(member, TopColumn.FSYNC_TIME, new Limits(0.010, 0.5))),
    COMMIT(
            "COMMIT",
            4,
            "database commit time, 99th percentile; should stay below 25 ms",
            member -> slowest(member, TopColumn.COMMIT_TIME, new Limits(0.025, 0.25))),
    PEER(
            "PEER",
            5,
            "round-trip time to other members, 99th percentile",
            member -> slowest(member, TopColumn.PEER_TIME, new Limits(0.05, 0.15))),
    REQUESTS(
            "REQ/S",
            1,
            "requests per second from clients",
            member -> perSecond(member, TopColumn.RECEIVED, Limits.NONE)),
    PENDING(
            "PENDING",
            10,
            "write proposals that are waiting to be committed",
            member -> now(member, "etcd_server_proposals_pending", new Limits(100, 1000))),
    FAILED(
            "FAILED/S",
            11,
            "write proposals per second that failed",
            member -> perSecond(member, "etcd_server_proposals_failed_total", new Limits(0.01, 5))),
    SLOW(
            "SLOW/S",
            12,
            "requests per second that took too long to apply",
            member -> perSecond(member, "etcd_server_slow_apply_total", new Limits(0.01, 10))),
    WATCHERS("WATCHERS", 15, "open watches", member -> now(member, "etcd_debugging_mvcc_watcher_total", Limits.NONE)),
    CERTIFICATE("CERT", 6, "days until the server certificate expires", TopColumn::certificate);

    static final String FSYNC_TIME = "etcd_disk_wal_fsync_duration_seconds";
    static final String COMMIT_TIME = "etcd_disk_backend_commit_duration_seconds";
    static final String PEER_TIME = "etcd_network_peer_round_trip_time_seconds";
    static final String RECEIVED = "grpc_server_msg_received_total";

    /** From the one to see first to the one to see last. */
    private static final List<Role> ROLES = List.of(Role.values());

    private final String title;
    private final int rank;
    private final String meaning;
    private final Function<MemberReading, TopCell> cell;

    /** @param rank on a narrow terminal, columns with a high rank are left out first, and those with 0 never */
    TopColumn(String title, int rank, String meaning, Function<MemberReading, TopCell> cell) {
        this.title = title;
        this.rank = rank;
        this.meaning = meaning;
        this.cell = cell;
    }

    String title() {
        return title;
    }

    /** An explanation for help and for the details of a member. */
    String meaning() {
        return meaning;
    }

    TopCell of(MemberReading member) {
        return cell.apply(member);
    }

    /** Says without colour that the number in {@code shown} is beyond a limit. */
    String sign(TopCell shown) {
        if (this == ROLE) {
            return "";
        }
        return switch (shown.emphasis()) {
            case WARNING -> "!";
            case BAD -> "!!";
            case NONE, GOOD, REMOVED, HEADING, FAINT, MARKED -> "";
        };
    }

    /** Whether it may be left out on a narrow terminal. */
    boolean expendable() {
        return rank > 0;
    }

    /** All columns that may be left out, the first to go first. */
    static List<TopColumn> expendableFirst() {
        return Stream.of(values())
                .filter(TopColumn::expendable)
                .sorted(Comparator.comparingInt((TopColumn column) -> column.rank)
                        .reversed())
                .toList();
    }

    private static TopCell text(String text) {
        return new TopCell(Cell.of(text), 0, Emphasis.NONE);
    }

    /** Sorted by its numbers: 3.5.10 is higher than 3.5.9. */
    private static TopCell version(EndpointStatus status) {
        double order = EtcdVersion.parse(status.version())
                .map(version -> version.major() * 1e8 + version.minor() * 1e4 + version.patch())
                .orElse(0.0);
        return new TopCell(Cell.of(status.version()), order, Emphasis.NONE);
    }

    private static TopCell role(MemberReading member) {
        Role role = member.state().role();
        return new TopCell(
                Cell.of(role.toString()),
                -ROLES.indexOf(role),
                switch (role) {
                    case LEADER -> Emphasis.GOOD;
                    case FOLLOWER, LEARNER, PROXY -> Emphasis.NONE;
                    case LEADERLESS, UNSTARTED, UNREACHABLE -> Emphasis.BAD;
                });
    }

    private static TopCell slowest(MemberReading member, String histogram, Limits limits) {
        return TopCell.seconds(member.metrics().flatMap(metrics -> metrics.slowest(histogram)), limits);
    }

    private static TopCell perSecond(MemberReading member, String counter, Limits limits) {
        return TopCell.number(member.metrics().flatMap(metrics -> metrics.perSecond(counter)), limits);
    }

    private static TopCell now(MemberReading member, String gauge, Limits limits) {
        return TopCell.number(member.metrics().flatMap(metrics -> metrics.value(gauge)), limits);
    }

    private static TopCell certificate(MemberReading member) {
        Optional<Long> days = member.certificateLeft().map(Duration::toDays);
        return days.map(left -> new TopCell(
                        Cell.of(left).shownAs(left + "d"), (double) -left, new Limits(-30, -7).of((double) -left)))
                .orElse(TopCell.UNKNOWN);
    }
}
