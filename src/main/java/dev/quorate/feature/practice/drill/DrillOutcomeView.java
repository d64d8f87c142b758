package dev.quorate.feature.practice.drill;

import dev.quorate.base.time.GoDuration;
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

    boolean passed() {
        return DrillResult.allPassed(results);
    }

    private Optional<Duration> time() {
        return record.timeToRepair().filter(_ -> passed()).map(time -> time.truncatedTo(ChronoUnit.SECONDS));
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields().put("drill", record.drill().word()).put("passed", passed());
        time().ifPresent(time -> fields.put("seconds_to_healthy", time.toSeconds()));
        return fields.put(
                        "checks",
                        Tree.array(results.stream()
                                .map(each -> Tree.fields()
                                        .put("check", each.check())
                                        .put("passed", each.passed())
                                        .put("found", each.found())
                                        .build())
                                .toList()))
                .build();
    }

    @Override
    public Table table() {
        List<List<String>> rows = new ArrayList<>();
        results.forEach(each -> rows.add(List.of(each.check(), each.passed() ? "ok" : "failed", each.found())));
        time().ifPresent(time -> rows.add(List.of("disaster to healthy", "ok", GoDuration.brief(time))));
        return Table.leftAligned(List.of("check", "result", "found"), rows);
    }
}
