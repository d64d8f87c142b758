package dev.quorate.feature.practice.drill;

import dev.quorate.base.time.GoDuration;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks of a drill, and how long the repair took. */
record DrillOutcomeView(DrillRecord record, List<DrillResult> results) implements TableView {

    private static final RowLayout<DrillResult> COLUMNS = new RowLayout<DrillResult>()
            .text("check", DrillResult::check)
            .flag("passed", DrillResult::passed)
            .notInTable()
            .cell("result", result -> result.passed() ? "ok" : "failed")
            .text("found", DrillResult::found);

    boolean passed() {
        return DrillResult.allPassed(results);
    }

    String name() {
        return passed() ? record.drill().word() : record.shownName();
    }

    private Optional<Duration> time() {
        return record.timeToRepair().filter(_ -> passed()).map(time -> time.truncatedTo(ChronoUnit.SECONDS));
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields().put("drill", name()).put("passed", passed());
        time().ifPresent(time -> fields.put("seconds_to_healthy", time.toSeconds()));
        return fields.put("checks", COLUMNS.tree(results)).build();
    }

    @Override
    public Table table() {
        List<DrillResult> rows = new ArrayList<>(results);
        time().ifPresent(time -> rows.add(new DrillResult("disaster to healthy", true, GoDuration.brief(time))));
        return COLUMNS.table(rows);
    }
}
