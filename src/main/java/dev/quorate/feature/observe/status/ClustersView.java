package dev.quorate.feature.observe.status;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.finding.FailOnWarning;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.health.QuotaUse;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The result of {@code status --all}. */
record ClustersView(List<ClusterRow> rows) implements ReportView, TableView {

    private static final RowLayout<ClusterRow> LAYOUT = new RowLayout<ClusterRow>()
            .text("cluster", ClusterRow::name)
            .optionalField("health", row -> Optional.of(Tree.of(row.health())))
            .valueCell("health", row -> Cell.of(row.health()).with(row.emphasis()))
            .optionalField("members_up", row -> row.membersUp().map(Tree::of))
            .optionalField("members", row -> row.members().map(Tree::of))
            .valueCell(
                    "members",
                    row -> orNone(row.members().flatMap(all -> row.membersUp().map(up -> members(up, all)))))
            .texts("versions", " ", ClusterRow::versions)
            .headed("version")
            .shownAs(row -> row.versions().isEmpty() ? "-" : String.join(" ", row.versions()))
            .optionalField("db_size", row -> row.space().map(use -> Tree.of(use.size())))
            .optionalField("db_quota", row -> row.space().map(use -> Tree.of(use.quota())))
            .valueCell("space", row -> orNone(row.space().map(ClustersView::space)))
            .optionalField("certificate_days", row -> row.certificateDays().map(Tree::of))
            .valueCell("cert", row -> orNone(row.certificateDays().map(MemberRow::days)))
            .optionalField("backup_age_seconds", row -> row.backupAge().map(age -> Tree.of(age.toSeconds())))
            .valueCell(
                    "last backup",
                    row -> orNone(row.backupAge().map(age -> Cell.duration(age, DurationText.rough(age) + " ago"))))
            .text("problem", ClusterRow::problem);

    private static Cell orNone(Optional<Cell> cell) {
        return Cell.orNone(cell, "-");
    }

    private static Cell members(long up, long all) {
        return Cell.of(up).shownAs(up + "/" + all).with(up < all ? Emphasis.BAD : Emphasis.NONE);
    }

    private static Cell space(QuotaUse use) {
        return Cell.of(use.percent())
                .shownAs(use.percent() + " %")
                .with(use.severity().map(Severity::emphasis).orElse(Emphasis.NONE));
    }

    @Override
    public Report report() {
        Optional<ClusterRow> worst = troubled().stream()
                .min(Comparator.comparing(ClusterRow::severity).reversed());
        Report report = Report.of(
                        verdict() + ".", worst.map(ClusterRow::emphasis).orElse(Emphasis.GOOD))
                .table(table().without("problem"));
        troubled().stream()
                .collect(Collectors.groupingBy(
                        ClusterRow::problem,
                        LinkedHashMap::new,
                        Collectors.mapping(ClusterRow::name, Collectors.joining(", "))))
                .forEach((problem, names) -> report.fact(names + ": " + problem));
        return report.next(worst.map(row -> "status " + Quoting.of(row.name())).orElse(""));
    }

    private List<ClusterRow> troubled() {
        return rows.stream().filter(row -> row.severity() != Severity.NOTE).toList();
    }

    private String verdict() {
        String all = rows.size() + (rows.size() == 1 ? " cluster" : " clusters");
        int troubled = troubled().size();
        return troubled == 0
                ? "No problems were found in " + all
                : "%d of %s %s attention".formatted(troubled, all, troubled == 1 ? "needs" : "need");
    }

    /** Fails if {@code status} would fail on any of the clusters. */
    void requireWorking(Values values) {
        if (rows.stream().anyMatch(row -> row.severity() == Severity.BLOCKER)) {
            throw OperatorException.of(ExitCode.ERROR, verdict(), "for the details of a cluster, run: status NAME");
        }
        if (!troubled().isEmpty()) {
            FailOnWarning.check(values, verdict());
        }
    }

    @Override
    public Tree tree() {
        return LAYOUT.tree(rows);
    }

    @Override
    public Table table() {
        return LAYOUT.table(rows).withExpendable(List.of("problem", "version"));
    }

    @Override
    public void lines(LineSink out) {
        table().writeHeadedLines(out);
    }
}
