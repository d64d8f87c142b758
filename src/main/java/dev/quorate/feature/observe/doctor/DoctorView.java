package dev.quorate.feature.observe.doctor;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.Diagnosis;
import java.util.List;
import java.util.stream.Collectors;

/** The findings of {@code doctor}. Among those of its severity, the diagnosis of the cluster is the first. */
record DoctorView(Diagnosis diagnosis, FindingsView findings) implements View {

    static DoctorView of(Diagnosis diagnosis, List<Finding> checked) {
        Findings all = new Findings();
        if (!diagnosis.healthy()) {

            all.add(new Finding(
                    diagnosis.severity(), Location.NONE, diagnosis.condition().text(), steps(diagnosis)));
        }
        all.addAll(checked);
        return new DoctorView(diagnosis, new FindingsView(all.worstFirst(), "nothing wrong was found"));
    }

    /** With their effects, because a step may cost data. */
    static String steps(Diagnosis diagnosis) {
        return diagnosis.steps().stream().map(Advice::text).collect(Collectors.joining(", then "));
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("findings", findings.findingsTree())
                .put("diagnosis", diagnosis.tree())
                .build();
    }

    @Override
    public Table table() {
        return findings.table();
    }

    @Override
    public boolean tabular() {
        return findings.tabular();
    }

    @Override
    public void lines(LineSink out) {
        findings.lines(out);
    }

    @Override
    public void fields(LineSink out) {
        findings.fields(out);
    }
}
