package dev.quorate.change.view;

import dev.quorate.change.records.RecordCluster;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Change.LineChange;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The differences between the hosts and the cluster file, exposed secrets first. Steps that only wait or check are not
 * differences, nor are restarts that follow from other differences.
 *
 * @param plan what {@code cluster up} would do
 */
public record DriftView(PlanView plan, List<StepOutcome> differences, List<StepOutcome> restarts) implements View {

    private static final String INDENT = "    ";

    public static DriftView of(PlanReport report, ClusterSpec spec, boolean whole) {
        List<StepOutcome> needed = report.outcomes().stream()
                .filter(outcome -> outcome.failure().isEmpty())
                .filter(outcome -> outcome.before() instanceof StepState.Needed
                        && outcome.step().changes()
                        && !isGuard(outcome))
                .toList();
        Set<String> differing = new LinkedHashSet<>();
        needed.stream()
                .filter(outcome -> !isRestart(outcome))
                .forEach(outcome -> differing.add(outcome.step().target()));
        List<StepOutcome> restarts = needed.stream()
                .filter(outcome ->
                        isRestart(outcome) && differing.contains(outcome.step().target()))
                .toList();
        List<StepOutcome> differences = needed.stream()
                .filter(outcome -> !restarts.contains(outcome))
                .sorted(Comparator.comparing(outcome -> !outcome.step().exposesSecrets()))
                .toList();
        return new DriftView(
                PlanView.of(report, spec, whole ? PlanDetail.FULL : PlanDetail.NORMAL), differences, restarts);
    }

    private static boolean isRestart(StepOutcome outcome) {
        return outcome.step().unwrapped() instanceof RestartMember;
    }

    /** What {@code cluster guard} adds is not in the cluster file. */
    private static boolean isGuard(StepOutcome outcome) {
        Step step = outcome.step().unwrapped();
        return outcome.before() instanceof StepState.Needed
                && (step instanceof PreventEmptyStart || step instanceof RecordCluster);
    }

    public boolean agrees() {
        return differences.isEmpty();
    }

    /** Why the cluster is not healthy, if the hosts do not differ from the file. */
    public Optional<String> remark() {
        return plan.report().outcomes().stream()
                .filter(outcome -> agrees() && !outcome.step().changes())
                .filter(outcome -> outcome.before() instanceof StepState.Needed)
                .map(outcome -> "%s is not healthy: %s"
                        .formatted(outcome.step().target(), ((StepState.Needed) outcome.before()).why()))
                .findFirst();
    }

    @Override
    public Tree tree() {
        return plan.tree();
    }

    @Override
    public Table table() {
        return plan.table();
    }

    @Override
    public void fields(LineSink out) {
        plan.fields(out);
    }

    @Override
    public void lines(LineSink out) {
        plan.obstacles(out);
        for (AlikeRows alike : rows(differences)) {
            out.words("%s: %s".formatted(targets(alike), alike.first().why()));
            compared(alike.first().changes()).forEach(line -> out.line(INDENT + line));
        }
        for (AlikeRows alike : rows(restarts)) {
            out.words("cluster up would also restart %s: %s"
                    .formatted(targets(alike), alike.first().why()));
        }
        for (AlikeRows alike : rows(
                plan.report().outcomes().stream().filter(DriftView::isGuard).toList())) {
            out.words("cluster up would also "
                    + StepDescription.of(alike.first().step()).action(alike.targets()));
        }
        plan.warnings().forEach(warning -> out.words("warning: " + warning));
        out.words(summary());
    }

    private List<AlikeRows> rows(List<StepOutcome> outcomes) {
        return AlikeRows.of(outcomes.stream().map(PlanRow::of).toList(), plan.names());
    }

    private static String targets(AlikeRows alike) {
        return String.join(", ", alike.targets());
    }

    private String summary() {
        if (!agrees()) {
            Set<String> hosts = new LinkedHashSet<>();
            differences.forEach(outcome -> hosts.add(outcome.step().target()));
            return "%d %s on %s"
                    .formatted(
                            differences.size(),
                            differences.size() == 1 ? "difference" : "differences",
                            String.join(", ", hosts));
        }
        return plan.report().obstacles().none() && plan.warnings().isEmpty()
                ? "no differences"
                : "no other differences";
    }

    /** Shows each run of changed lines, which belongs to one file, as a comparison. Other changes are shown unchanged. */
    private static List<String> compared(List<Change> changes) {
        List<String> lines = new ArrayList<>();
        List<LineChange> run = new ArrayList<>();
        for (Change change : changes) {
            if (change instanceof LineChange line) {
                run.add(line);
            } else {
                lines.addAll(comparedLines(run));
                run.clear();
                lines.add(change.text());
            }
        }
        lines.addAll(comparedLines(run));
        return lines;
    }

    /** Pairs the removed and the added line of each setting. Comments, blank lines and lines that only move are omitted. */
    private static List<String> comparedLines(List<LineChange> run) {
        List<String> lost = new ArrayList<>();
        List<String> gained = new ArrayList<>();
        for (LineChange change : run) {
            String line = change.line();
            boolean matters = !line.isBlank() && !line.strip().startsWith("#");
            if (matters && !(change.added() ? lost : gained).remove(line)) {
                (change.added() ? gained : lost).add(line);
            }
        }
        List<String> lines = new ArrayList<>();
        gained.forEach(wanted -> compare(wanted, lost, lines));
        lost.forEach(line -> lines.add("unwanted   " + line));
        return lines.isEmpty() && !run.isEmpty()
                ? List.of("only comments, blank lines or the order of lines differ")
                : lines;
    }

    private static void compare(String wanted, List<String> lost, List<String> lines) {
        Optional<String> found = lost.stream()
                .filter(line -> setting(line).equals(setting(wanted)))
                .findFirst();
        found.ifPresent(line -> lines.add("is         " + line));
        found.ifPresent(lost::remove);
        lines.add((found.isPresent() ? "should be  " : "lacks      ") + wanted);
    }

    /** The name of the setting, whatever the format of the file. */
    private static String setting(String line) {
        return line.split("[:=]", 2)[0].strip();
    }
}
