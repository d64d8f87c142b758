package dev.quorate.feature.admin.maintenance;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EndpointStatus.DowngradeInfo;
import dev.quorate.adapter.etcd.EndpointStatus.Storage;
import dev.quorate.kernel.output.Caption;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.FoldedView;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Reply;
import dev.quorate.session.view.HeaderView;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Shows the status of each endpoint as etcdctl does. etcdctl 3.6 added columns. If no release is requested, they are shown
 * only if all members that respond report their values, because scripts read the lines by position.
 */
record EndpointStatusView(List<Reply<EndpointStatus>> replies, Compat compat) implements View {

    /** The columns in the order of {@link #row}, with those that etcdctl 3.6 added marked. */
    private enum Column {
        ENDPOINT("endpoint", (endpoint, _) -> Cell.of(endpoint.text())),
        ID("ID", (_, status) -> Cell.of(Long.toHexString(status.header().memberId()))),
        VERSION("version", (_, status) -> Cell.of(status.version())),
        STORAGE_VERSION(
                "storage version", true, (_, status) -> Cell.of(status.storage().version())),
        DB_SIZE("db size", (_, status) -> Cell.size(status.dbSize())),
        IN_USE("in use", true, (_, status) -> Cell.size(status.dbSizeInUse())),
        NOT_IN_USE("percentage not in use", true, (_, status) -> notInUse(status)),
        QUOTA("quota", true, (_, status) -> Cell.size(status.storage().quota())),
        LEADER(
                "is leader",
                (_, status) -> Cell.of(status.leader() == status.header().memberId())),
        LEARNER("is learner", (_, status) -> Cell.of(status.learner())),
        TERM("raft term", (_, status) -> unsigned(status.raftTerm())),
        INDEX("raft index", (_, status) -> unsigned(status.raftIndex())),
        APPLIED("raft applied index", (_, status) -> unsigned(status.raftAppliedIndex())),
        ERRORS("errors", (_, status) -> Cell.of(String.join(", ", status.errors()))),
        DOWNGRADE_TARGET(
                "downgrade target version",
                true,
                (_, status) -> Cell.of(downgrade(status).target())),
        DOWNGRADE_ENABLED(
                "downgrade enabled",
                true,
                (_, status) -> Cell.of(downgrade(status).enabled()));

        private final String title;
        private final boolean since36;
        private final BiFunction<Endpoint, EndpointStatus, Cell> cell;

        Column(String title, BiFunction<Endpoint, EndpointStatus, Cell> cell) {
            this(title, false, cell);
        }

        Column(String title, boolean since36, BiFunction<Endpoint, EndpointStatus, Cell> cell) {
            this.title = title;
            this.since36 = since36;
            this.cell = cell;
        }
    }

    @Override
    public View as(Compat release) {
        return new EndpointStatusView(replies, release);
    }

    private <T> List<T> answered(BiFunction<Endpoint, EndpointStatus, T> each) {
        return replies.stream()
                .flatMap(reply -> reply.value().map(status -> each.apply(reply.endpoint(), status)).stream())
                .toList();
    }

    private boolean showsStorage() {
        if (compat != Compat.AUTO) {
            return compat.since(Compat.V3_6);
        }
        List<Boolean> known = answered((endpoint, status) -> status.storage().known());
        return !known.isEmpty() && !known.contains(false);
    }

    @Override
    public Tree tree() {
        List<Tree> answers = answered((endpoint, status) -> Tree.fields()
                .put("Endpoint", endpoint.text())
                .put("Status", tree(status))
                .build());
        return answers.isEmpty() && compat.since(Compat.V3_6) ? new Tree.Null() : Tree.array(answers);
    }

    private Tree tree(EndpointStatus status) {
        Tree.Builder fields = Tree.fields().put("header", HeaderView.tree(status.header()));
        fields.putUnlessEmpty("version", status.version());
        fields.putUnlessZero("dbSize", status.dbSize())
                .putUnsignedUnlessZero("leader", status.leader())
                .putUnsignedUnlessZero("raftIndex", status.raftIndex())
                .putUnsignedUnlessZero("raftTerm", status.raftTerm())
                .putUnsignedUnlessZero("raftAppliedIndex", status.raftAppliedIndex())
                .putUnlessEmpty("errors", status.errors().stream().map(Tree::of).toList())
                .putUnlessZero("dbSizeInUse", status.dbSizeInUse())
                .putIfTrue("isLearner", status.learner());
        if (compat != Compat.V3_5) {
            putStorage(fields, status.storage());
        }
        return fields.build();
    }

    private static void putStorage(Tree.Builder fields, Storage storage) {
        fields.putUnlessEmpty("storageVersion", storage.version());
        fields.putUnlessZero("dbSizeQuota", storage.quota());
        storage.downgrade().ifPresent(downgrade -> fields.put("downgradeInfo", tree(downgrade)));
    }

    private static Tree tree(DowngradeInfo downgrade) {
        return Tree.fields()
                .putIfTrue("enabled", downgrade.enabled())
                .putUnlessEmpty("targetVersion", downgrade.target())
                .build();
    }

    @Override
    public Table table() {
        return new Table(columns().stream().map(column -> column.title).toList(), answered(this::row))
                .withExpendable(expendable())
                .withCaption(new Caption("", "", List.of(), FoldedView.omits("all columns")));
    }

    /** Errors, learners and a downgrade are omitted only if there are none. */
    private List<String> expendable() {
        Stream<Column> unused = Stream.of(
                        Column.DOWNGRADE_TARGET, Column.DOWNGRADE_ENABLED, Column.ERRORS, Column.LEARNER)
                .filter(column -> Set.of("", "false").containsAll(answered(column.cell.andThen(Cell::text))));
        Stream<Column> routine = Stream.of(
                Column.STORAGE_VERSION,
                Column.NOT_IN_USE,
                Column.QUOTA,
                Column.APPLIED,
                Column.IN_USE,
                Column.TERM,
                Column.ID,
                Column.INDEX,
                Column.VERSION);
        return Stream.concat(unused, routine).map(column -> column.title).toList();
    }

    private List<Column> columns() {
        boolean storage = showsStorage();
        return Arrays.stream(Column.values())
                .filter(column -> storage || !column.since36)
                .toList();
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public void lines(LineSink out) {
        answered(this::row).forEach(row -> out.line(String.join(", ", row)));
    }

    private List<String> row(Endpoint endpoint, EndpointStatus status) {
        return Cells.row(columns().stream()
                .map(column -> column.cell.apply(endpoint, status))
                .toList());
    }

    private static Cell unsigned(long number) {
        return new Cell(Long.toUnsignedString(number), Tree.ofUnsigned(number));
    }

    /** As a whole percentage, rounded as in etcdctl. */
    private static Cell notInUse(EndpointStatus status) {
        long percent = status.dbSize() == 0 ? 0 : 100 - status.dbSizeInUse() * 100 / status.dbSize();
        return Cell.of(percent).shownAs(percent + "%");
    }

    private static DowngradeInfo downgrade(EndpointStatus status) {
        return status.storage().downgrade().orElse(DowngradeInfo.OFF);
    }

    @Override
    public void fields(LineSink out) {
        for (Reply<EndpointStatus> reply : replies) {
            reply.value().ifPresent(status -> fields(reply.endpoint(), status, out));
        }
    }

    private void fields(Endpoint endpoint, EndpointStatus status, LineSink out) {
        boolean storage = showsStorage();
        HeaderView.fields(status.header(), out);
        out.line("\"Version\" : " + GoText.quote(status.version()));
        if (storage) {
            out.line("\"StorageVersion\" : " + GoText.quote(status.storage().version()));
        }
        out.line("\"DBSize\" : " + status.dbSize());
        if (storage) {
            out.line("\"DBSizeInUse\" : " + status.dbSizeInUse());
            out.line("\"DBSizeQuota\" : " + status.storage().quota());
        }
        out.line("\"Leader\" : " + Long.toUnsignedString(status.leader()));
        out.line("\"IsLearner\" : " + status.learner());
        out.line("\"RaftIndex\" : " + Long.toUnsignedString(status.raftIndex()));
        if (!storage) {
            out.line("\"RaftTerm\" : " + Long.toUnsignedString(status.raftTerm()));
        }
        out.line("\"RaftAppliedIndex\" : " + Long.toUnsignedString(status.raftAppliedIndex()));
        out.line("\"Errors\" : [" + String.join(" ", status.errors()) + "]");
        out.line("\"Endpoint\" : " + GoText.quote(endpoint.text()));
        if (storage) {
            out.line("\"DowngradeTargetVersion\" : "
                    + GoText.quote(downgrade(status).target()));
            out.line("\"DowngradeEnabled\" : " + downgrade(status).enabled());
        }
        out.line("");
    }
}
