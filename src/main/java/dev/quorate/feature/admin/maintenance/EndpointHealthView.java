package dev.quorate.feature.admin.maintenance;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

record EndpointHealthView(List<EndpointHealth> checked, Compat compat) implements View {

    @Override
    public View as(Compat release) {
        return new EndpointHealthView(checked, release);
    }

    @Override
    public Tree tree() {
        if (checked.isEmpty() && compat.since(Compat.V3_6)) {
            return new Tree.Null();
        }
        return Tree.array(checked.stream().map(EndpointHealthView::tree).toList());
    }

    private static Tree tree(EndpointHealth health) {
        return Tree.fields()
                .put("endpoint", health.endpoint().text())
                .put("health", !health.bad())
                .put("took", health.tookText())
                .putUnlessEmpty("error", health.error())
                .build();
    }

    @Override
    public Table table() {
        return new Table(
                List.of("endpoint", "health", "took", "error"),
                checked.stream().map(EndpointHealthView::row).toList());
    }

    private static List<String> row(EndpointHealth health) {
        return new Cells()
                .text(health.endpoint().text())
                .flag(!health.bad())
                .cell(Cell.duration(health.took(), health.tookText()))
                .text(health.error());
    }

    @Override
    public boolean tabular() {
        return true;
    }

    /** Writes only the healthy endpoints. As in etcdctl, the others go to standard error. */
    @Override
    public void lines(LineSink out) {
        checked.stream().filter(health -> !health.bad()).forEach(health -> out.line(health.line()));
    }

    @Override
    public void fields(LineSink out) {
        for (EndpointHealth health : checked) {
            out.line("\"Endpoint\" : " + GoText.quote(health.endpoint().text()));
            out.line("\"Health\" : " + !health.bad());
            out.line("\"Took\" : " + health.tookText());
            out.line("\"Error\" : " + health.error());
            out.line("");
        }
    }
}
