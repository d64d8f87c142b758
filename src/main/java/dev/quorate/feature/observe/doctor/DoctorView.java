package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** The findings of {@code doctor}, each with its ID. */
record DoctorView(DoctorReport report, DoctorMetrics metrics) implements View {

    FindingsView findings() {
        return view(report.shown());
    }

    static FindingsView view(List<DoctorReport.Entry> entries) {
        List<Finding> findings =
                entries.stream().map(DoctorReport.Entry::finding).toList();
        return new FindingsView(findings, "no problems were found")
                .withIds(entries.stream().map(DoctorReport.Entry::id).toList());
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("findings", findings().findingsTree())
                .put("diagnosis", report.diagnosis().tree())
                .put("muted", view(report.hidden()).findingsTree())
                .put(
                        "checks",
                        Tree.array(report.outcomes().stream().map(this::tree).toList()))
                .build();
    }

    private Tree tree(CheckOutcome outcome) {
        return Tree.fields()
                .put("id", outcome.id())
                .put("result", report.result(outcome))
                .putUnlessEmpty(
                        "not_checked",
                        outcome.gaps().stream().map(DoctorView::tree).toList())
                .build();
    }

    private static Tree tree(CheckGap gap) {
        return Tree.fields()
                .putUnlessEmpty("member", gap.member())
                .put("reason", gap.reason())
                .build();
    }

    @Override
    public Table table() {
        return findings().table();
    }

    @Override
    public boolean tabular() {
        return findings().tabular();
    }

    @Override
    public void lines(LineSink out) {
        findings().lines(out);
    }

    @Override
    public void fields(LineSink out) {
        findings().fields(out);
    }

    @Override
    public void prometheus(LineSink out) {
        metrics.write(out);
    }
}
