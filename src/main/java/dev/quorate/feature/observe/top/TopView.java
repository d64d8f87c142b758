package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.StyledLine;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One reading of a cluster as a result, for scripts and terminals without a live view. */
record TopView(ClusterReading reading) implements TableView {

    @Override
    public Tree tree() {
        Quorum votes = reading.state().votes();
        Tree.Builder fields = Tree.fields().put("time", reading.time().toString());
        reading.name().ifPresent(name -> fields.put("cluster", name));
        fields.put(
                        "quorum",
                        Tree.fields()
                                .put("present", reading.state().quorum())
                                .put("voters", votes.voters())
                                .put("healthy", votes.healthy())
                                .build())
                .put("raft_term", Tree.ofUnsigned(reading.term()))
                .put("revision", reading.revision());
        reading.state().leader().ifPresent(leader -> fields.put("leader", leader.name()));
        reading.revisionsPerSecond().ifPresent(rate -> fields.put("revisions_per_second", number(rate)));
        return fields.put("leader_changes", reading.leaderChanges())
                .put(
                        "members",
                        Tree.array(reading.members().stream().map(TopView::tree).toList()))
                .build();
    }

    private static Tree tree(MemberReading member) {
        Tree.Builder fields = Tree.fields()
                .put("name", member.state().name())
                .put("role", member.state().role().toString());
        member.status().ifPresent(status -> put(fields, member, status));
        member.metrics().ifPresent(metrics -> put(fields, metrics));
        member.certificateLeft().map(Duration::toDays).ifPresent(days -> fields.put("certificate_days", days));
        member.state().failure().ifPresent(failure -> fields.put("error", failure.what()));
        return fields.build();
    }

    private static void put(Tree.Builder fields, MemberReading member, EndpointStatus status) {
        fields.put("version", status.version())
                .put("latency_ms", number(member.state().latency().toNanos() / 1e6))
                .put("raft_index", Tree.ofUnsigned(status.raftIndex()))
                .put("raft_lag", member.lag().orElse(0L))
                .put("db_size", status.dbSize())
                .put("db_size_in_use", status.dbSizeInUse());
        member.quota().ifPresent(quota -> fields.put("db_quota", quota));
    }

    private static void put(Tree.Builder fields, RecentMetrics metrics) {
        metrics.slowest(TopColumn.FSYNC_TIME).ifPresent(time -> fields.put("fsync_p99_ms", number(time * 1000)));
        metrics.slowest(TopColumn.COMMIT_TIME).ifPresent(time -> fields.put("commit_p99_ms", number(time * 1000)));
        metrics.slowest(TopColumn.PEER_TIME).ifPresent(time -> fields.put("peer_rtt_p99_ms", number(time * 1000)));
        metrics.perSecond(TopColumn.RECEIVED).ifPresent(rate -> fields.put("requests_per_second", number(rate)));
    }

    private static Tree number(double value) {
        return Tree.of(Math.round(value * 1000) / 1000.0);
    }

    @Override
    public Table table() {
        List<List<String>> rows = reading.members().stream()
                .map(member -> Cells.row(Stream.of(TopColumn.values())
                        .map(column -> column.of(member).cell())
                        .toList()))
                .toList();
        return new Table(Stream.of(TopColumn.values()).map(TopColumn::title).toList(), rows)
                .withExpendable(TopColumn.expendableFirst().stream()
                        .map(TopColumn::title)
                        .toList())
                .withCaption(summary());
    }

    /** The summary, then one line for each member. */
    @Override
    public void lines(LineSink out) {
        out.line(summary());
        table().writeLines(out);
    }

    private String summary() {
        return reading.time().truncatedTo(ChronoUnit.SECONDS) + ": "
                + TopPainter.facts(reading).stream().map(StyledLine::text).collect(Collectors.joining(", "));
    }
}
