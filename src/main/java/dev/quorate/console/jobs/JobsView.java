package dev.quorate.console.jobs;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/** The list of jobs. */
record JobsView(List<JobStatus> jobs) implements TableView {

    @Override
    public Tree tree() {
        return Tree.array(jobs.stream().map(JobsView::tree).toList());
    }

    private static Tree tree(JobStatus job) {
        Tree.Builder fields = Tree.fields()
                .put("job", job.number())
                .put("state", job.state().toString())
                .put("cluster", job.cluster())
                .put("line", job.line())
                .put("seconds", job.elapsed().toSeconds());
        job.progress().ifPresent(progress -> {
            fields.put("activity", progress.activity());
            progress.percent().ifPresent(percent -> fields.put("percent", percent));
            progress.left().ifPresent(left -> fields.put("seconds_left", left.toSeconds()));
        });
        job.exitStatus().ifPresent(status -> fields.put("exit_status", status));
        return fields.build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("job", "state", "time", "cluster", "line", "progress"),
                jobs.stream().map(JobsView::row).toList());
    }

    private static List<String> row(JobStatus job) {
        return new Cells()
                .number(job.number())
                .text(job.state().toString())
                .cell(Cell.duration(job.elapsed(), JobStatus.seconds(job.elapsed())))
                .text(job.cluster())
                .text(job.line())
                .text(job.details());
    }
}
