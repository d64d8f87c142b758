package dev.quorate.change.view;

import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.MarkedLine;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.model.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a plan would do, step by step. Targets that could not be inspected come first, as they may be the cause of the
 * rest, then refused steps. Steps that are already done are not shown.
 *
 * @param names of the members, used to show the same change on several hosts as one
 * @param detail which steps to show; {@link PlanDetail#FULL} also shows new files in full
 * @param hash with which the plan can be approved
 * @param loss what the operator would have to confirm
 */
public record PlanView(
        PlanReport report, OwnNames names, PlanDetail detail, Optional<PlanHash> hash, Optional<String> loss)
        implements View {

    private static final List<String> COLUMNS = List.of("step", "target", "state", "why");

    /** For longer new files, only the number of lines is shown. */
    private static final int MAX_LINES = 8;

    public PlanView(PlanReport report, OwnNames names, PlanDetail detail) {
        this(report, names, detail, Optional.empty(), Optional.empty());
    }

    public PlanView with(Optional<PlanHash> known) {
        return new PlanView(report, names, detail, known, loss);
    }

    public PlanView losing(String statement) {
        return new PlanView(report, names, detail, hash, Optional.of(statement));
    }

    public static PlanView of(PlanReport report, ClusterSpec spec, PlanDetail detail) {
        return new PlanView(report, detail == PlanDetail.FULL ? OwnNames.NONE : OwnNames.of(spec), detail);
    }

    @Override
    public Tree tree() {
        return Tree.array(rows(), this::tree);
    }

    private Tree tree(PlanRow row) {
        Tree.Builder fields = Tree.fields()
                .put("step", row.step())
                .put("target", row.target())
                .put("state", row.state().word())
                .put("why", row.why())
                .put("changes", Tree.array(row.changes(), change -> Tree.of(change.text())));
        loss.ifPresent(statement -> fields.put("loss", statement));
        hash.ifPresent(known -> fields.put("plan_hash", known.text()));
        return fields.build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                Stream.concat(COLUMNS.stream(), hash.stream().map(_ -> "plan hash"))
                        .toList(),
                rows().stream()
                        .map(row -> Stream.concat(
                                        Stream.of(
                                                row.step(),
                                                row.target(),
                                                row.state().word(),
                                                row.why()),
                                        hash.stream().map(PlanHash::text))
                                .toList())
                        .toList());
    }

    @Override
    public void lines(LineSink out) {
        obstacles(out);
        List<AlikeRows> open = AlikeRows.of(shownRows(), names, PlanRow::shownReason);
        for (int index = 0; index < open.size(); index++) {
            open(out.decodes() ? number(index, open.size()) : "", open.get(index), out);
        }
        if (open.stream().anyMatch(alike -> alike.named() && !isLongFile(alike))) {
            out.words("<name> and <address> stand for the name and the address of each host.");
        }
        questions().forEach(out::words);
        warnings().forEach(warning -> out.words(MarkedLine.of("warning: " + warning, Emphasis.WARNING)));
        if (!out.decodes() || open.isEmpty() || !report.obstacles().none()) {
            out.words(summary());
        }
        loss.ifPresent(statement -> out.words(MarkedLine.of("If the plan runs, " + statement + ".", Emphasis.BAD)));
        hash.ifPresent(known -> out.words("To run exactly this plan, use --approve " + known.text()));
    }

    /** The steps to show. Internal steps are shown only if the plan has no others, so that nobody confirms an empty plan. */
    List<PlanRow> shownRows() {
        List<PlanRow> open = rows(PlanRow.State.NEEDED, PlanRow.State.LATER);
        List<PlanRow> shown =
                open.stream().filter(row -> detail.shows(row.step())).toList();
        return shown.isEmpty() ? open : shown;
    }

    /** The questions that the operator will be asked while the plan runs. */
    List<String> questions() {
        Set<Step> open = report.outcomes().stream()
                .filter(outcome -> PlanRow.of(outcome).state().open())
                .map(StepOutcome::step)
                .collect(Collectors.toCollection(() -> Collections.newSetFromMap(new IdentityHashMap<>())));
        return report.plan().stages().stream()
                .filter(stage -> stage.steps().stream().anyMatch(open::contains))
                .flatMap(stage -> stage.question().stream().map(question -> announcement(stage, question)))
                .toList();
    }

    private static String announcement(Stage stage, Stage.Question question) {
        String step = StepDescription.of(stage.title())
                .action(
                        question.last()
                                ? List.of("the last member")
                                : stage.steps().stream().map(Step::target).toList());
        return "You will be asked again before the step '%s': %s.".formatted(step, question.text());
    }

    /** Shows the targets that could not be inspected, then the refused steps. */
    void obstacles(LineSink out) {
        unseen(out);
        refused(out);
    }

    /** Shows each target that could not be inspected once, with the first reason. */
    private void unseen(LineSink out) {
        List<String> listedTargets = new ArrayList<>();
        for (PlanRow row : rows(PlanRow.State.UNSEEN)) {
            if (!listedTargets.contains(row.target())) {
                listedTargets.add(row.target());
                out.words(MarkedLine.of("cannot inspect " + row.target() + ": " + row.why(), Emphasis.BAD));
                row.changes().forEach(change -> show(change, out));
            }
        }
    }

    private void refused(LineSink out) {
        for (AlikeRows alike : AlikeRows.of(rows(PlanRow.State.REFUSED), names)) {
            PlanRow row = alike.first();
            out.words(MarkedLine.of(
                    StepDescription.of(row.step()).cannot(alike.targets()) + ": " + row.why(), Emphasis.BAD));
            row.changes().forEach(change -> show(change, out));
        }
    }

    /** What precedes a step in a numbered list of {@code count} steps. */
    private static String number(int index, int count) {
        String number = Integer.toString(index + 1);
        return " ".repeat(Integer.toString(count).length() - number.length()) + number + ". ";
    }

    private void open(String number, AlikeRows alike, LineSink out) {
        PlanRow row = alike.first();
        out.words(number + alike.sentence(detail));
        if (isLongFile(alike)) {
            out.change("    + %d lines (use --full to show them)"
                    .formatted(row.changes().size()));
            return;
        }
        row.changes().forEach(change -> show(change, out));
    }

    /** The lines of a file are shown as they are; a terminal wraps anything else between words. */
    private static void show(Change change, LineSink out) {
        if (change instanceof Change.LineChange) {
            out.change("    " + change.text());
        } else {
            out.words(MarkedLine.of(
                    "    " + change.text(), change instanceof Change.LosingChange ? Emphasis.BAD : Emphasis.NONE));
        }
    }

    private boolean isLongFile(AlikeRows alike) {
        return detail != PlanDetail.FULL && isNewAndLong(alike.first().changes());
    }

    static boolean isNewAndLong(List<Change> changes) {
        return changes.size() > MAX_LINES
                && changes.stream().allMatch(change -> change instanceof Change.LineChange line && line.added());
    }

    /** How many steps it lists. */
    public int stepCount() {
        return AlikeRows.of(shownRows(), names, PlanRow::shownReason).size();
    }

    String summary() {
        int steps = stepCount();
        if (!report.obstacles().none()) {
            return "The plan cannot run completely until the problems above are fixed.";
        }
        if (steps == 0) {
            return warnings().isEmpty() ? report.plan().settled() : "nothing would be changed";
        }
        return steps == 1 ? "The plan has 1 step." : "The plan has %d steps.".formatted(steps);
    }

    /** Warnings that several hosts share are shown once. */
    List<String> warnings() {
        return StepOutcome.warnings(report.outcomes());
    }

    @Override
    public void fields(LineSink out) {
        for (PlanRow row : rows()) {
            out.line("\"Step\" : " + GoText.quote(row.step()));
            out.line("\"Target\" : " + GoText.quote(row.target()));
            out.line("\"State\" : " + GoText.quote(row.state().word()));
            out.line("\"Why\" : " + GoText.quote(row.why()));
            row.changes().forEach(change -> out.line("\"Change\" : " + GoText.quote(change.text())));
            hash.ifPresent(known -> out.line("\"PlanHash\" : " + GoText.quote(known.text())));
            out.line("");
        }
    }

    private List<PlanRow> rows() {
        return report.outcomes().stream().map(PlanRow::of).toList();
    }

    List<PlanRow> rows(PlanRow.State... states) {
        List<PlanRow.State> wanted = List.of(states);
        return rows().stream().filter(row -> wanted.contains(row.state())).toList();
    }
}
