package dev.quorate.feature.admin.pki;

import dev.quorate.feature.admin.pki.LintTarget.Need;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.kernel.output.Caption;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The matrix of hosts and certificates, followed by the findings. */
record LintView(List<Row> rows, FindingsView findings) implements ReportView, Foldable {

    private static final RowLayout<Row> COLUMNS = new RowLayout<Row>()
            .text("member", Row::member)
            .text("host", Row::host)
            .texts("from", " ", Row::from)
            .optionalField("clients", row -> Optional.of(tree(row.server())))
            .cell("for clients", row -> row.server().name())
            .valueCell("covered", row -> row.server().value())
            .optionalField("peers", row -> Optional.of(tree(row.peer())))
            .cell("for peers", row -> row.peer().name())
            .valueCell("covered", row -> row.peer().value());

    /**
     * @param host name or address by which the member is reached
     * @param from the sources that name the host
     */
    record Row(String member, String host, List<String> from, Coverage server, Coverage peer) {
        Row {
            from = List.copyOf(from);
        }
    }

    /**
     * @param certificate name of the certificate that connections to this host are shown
     * @param need whether anyone connects to this host
     */
    record Coverage(Optional<String> certificate, Need need, boolean covered) {

        private String name() {
            return certificate.orElse("none");
        }

        private String answer() {
            if (covered) {
                return "yes";
            }
            return switch (need) {
                case YES -> "NO";
                case MAYBE -> "no";
                case NO -> "-";
            };
        }

        Cell value() {
            return Cell.of(covered).shownAs(answer());
        }
    }

    LintView {
        rows = List.copyOf(rows);
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("matrix", COLUMNS.tree(rows))
                .put("findings", findings.findingsTree())
                .build();
    }

    private static Tree tree(Coverage cell) {
        return Tree.fields()
                .put("certificate", cell.name())
                .put("needed", cell.need() == Need.YES)
                .put("covered", cell.covered())
                .build();
    }

    @Override
    public Table table() {
        return COLUMNS.table(rows).withUpperCaseColumns().withCaption(caption());
    }

    private String caption() {
        if (findings.findings().isEmpty()) {
            return findings.textIfEmpty();
        }
        return findings.findings().stream().map(LintView::text).collect(Collectors.joining("\n"));
    }

    private static String text(Finding finding) {
        return finding.severity().word() + ": " + finding.message() + "\n  " + finding.remedy();
    }

    @Override
    public void lines(LineSink out) {
        table().writeLines(out);
        findings.lines(out);
    }

    @Override
    public void fields(LineSink out) {
        table().writeFields(out);
        findings.fields(out);
    }

    @Override
    public boolean tabular() {
        return true;
    }

    /** The matrix is a detail, because a name that a certificate lacks is also a finding. */
    @Override
    public Report report() {
        return findings.report().gap().details(full -> full.table(table().withCaption(Caption.NONE)));
    }

    @Override
    public Stream<View> shorter() {
        return findings.shorter();
    }
}
