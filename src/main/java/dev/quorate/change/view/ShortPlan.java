package dev.quorate.change.view;

import dev.quorate.change.operation.UpdateClusterFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A plan as a terminal shows it: its target, the values that change, what is lost and kept, and what clients notice. The procedure is left to
 * {@link PlanView}. Obstacles, losses, questions and warnings are never left out.
 */
public record ShortPlan(PlanHeading heading, PlanView plan) {

    private static final int MAX_VALUES = 8;

    /** For a plan that can run. */
    public Report report(PlanSummary summary, Invocation invocation) {
        PlanSummary all = summary.with(Topic.CHANGES, steps(summary.listed()))
                .with(
                        Topic.LOSES,
                        changes(Change.LosingChange.class).map(Change::text).toList())
                .with(Topic.KEEPS, kept())
                .with(
                        Topic.CLIENTS,
                        essential(true).stream()
                                .flatMap(outcome -> outcome.warnings().stream())
                                .toList())
                .with(Topic.WARNING, warnings());
        Report report = heading.report(summary.goal(), invocation).rows("Edits", heading.edits());
        for (Topic topic : Topic.values()) {
            report.rows(
                    topic.name().charAt(0) + topic.name().substring(1).toLowerCase(Locale.ROOT),
                    all.about(topic),
                    emphasis(topic));
        }
        return obstacles().append(report).rows("Steps", plan.questions());
    }

    /** For a plan that has nothing to do, or cannot run. */
    public Report withoutSteps(Invocation invocation) {
        return heading.report("", invocation)
                .rows("Warning", StepOutcome.warnings(essential(false)), Emphasis.WARNING)
                .append(obstacles())
                .fact(plan.summary());
    }

    private Report obstacles() {
        var text = new StringBuilder();
        plan.obstacles(bytes -> text.append(RawText.of(bytes)));
        Report report = Report.empty();
        // The indented lines are remedies.
        text.toString().lines().forEach(line -> report.fact(line, line.startsWith(" ") ? Emphasis.NONE : Emphasis.BAD));
        return report;
    }

    private static Emphasis emphasis(Topic topic) {
        if (topic == Topic.LOSES) {
            return Emphasis.BAD;
        }
        return topic == Topic.WARNING ? Emphasis.WARNING : Emphasis.NONE;
    }

    private List<PlanRow> open() {
        return plan.rows(PlanRow.State.NEEDED, PlanRow.State.LATER);
    }

    private <C extends Change> Stream<C> changes(Class<C> kind) {
        return open().stream()
                .flatMap(row -> row.changes().stream())
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /** Each step that changes something, once for all members, with the values that it changes. */
    private List<String> steps(Listed listed) {
        List<PlanRow> rows =
                plan.shownRows().stream().filter(row -> isListed(row, listed)).toList();
        if (rows.isEmpty() && listed == Listed.ALL) {
            rows = plan.shownRows();
        }
        List<String> lines = new ArrayList<>();
        for (AlikeRows alike : AlikeRows.of(
                rows.stream().map(row -> row.with(values(row))).toList(), plan.names(), PlanRow::shownReason)) {
            boolean uncertain = rows.stream()
                    .filter(row -> row.label().equals(alike.first().label()))
                    .allMatch(PlanRow::isUncertain);
            lines.add(action(alike) + (uncertain ? ", if necessary" : "") + details(alike.first()));
        }
        return lines;
    }

    private boolean isListed(PlanRow row, Listed listed) {
        StepDescription step = StepDescription.of(row.step());
        return switch (listed) {
            case ALL ->
                !step.is(StepDescription.Option.PROOF)
                        && stepsOf(row).anyMatch(Step::changes)
                        && stepsOf(row).noneMatch(each -> each.unwrapped() instanceof UpdateClusterFile);
            case SETUP ->
                (step.is(StepDescription.Option.SETUP) && !row.isUncertain())
                        || stepsOf(row).anyMatch(Step::isPausePoint);
            case NONE -> false;
        };
    }

    private Stream<Step> stepsOf(PlanRow row) {
        return plan.report().outcomes().stream()
                .map(StepOutcome::step)
                .filter(step -> step.label().equals(row.label()));
    }

    private String action(AlikeRows alike) {
        boolean inTurn = alike.targets().size() > 1 && stepsOf(alike.first()).anyMatch(Step::isPausePoint);
        return StepDescription.of(alike.first().step())
                        .action(
                                alike.targets().size() == 1
                                        ? Set.of(alike.first().label().shownTarget())
                                        : named(alike.targets()))
                + (inTurn ? ", one at a time" : "");
    }

    private Set<String> named(Set<String> targets) {
        return targets.size() > 2 && targets.equals(plan.names().members().keySet())
                ? Set.of("all %d members".formatted(targets.size()))
                : targets;
    }

    /** The lines that change in files, without comments, and without files that are new and long. */
    private static List<Change> values(PlanRow row) {
        if (PlanView.isNewAndLong(row.changes())) {
            return List.of();
        }
        return row.changes().stream()
                .filter(change -> change instanceof Change.LineChange line
                        && !line.line().isBlank()
                        && !line.line().strip().startsWith("#"))
                .toList();
    }

    /** The values say more than the reason, which only names their file. */
    private static String details(PlanRow row) {
        List<Change> values = row.changes();
        if (values.isEmpty()) {
            return row.shownReason().isEmpty() ? "" : " (" + row.shownReason() + ")";
        }
        var text = new StringBuilder(":");
        values.stream().limit(MAX_VALUES).forEach(value -> text.append("\n  ").append(value.text()));
        return values.size() > MAX_VALUES
                ? text + "\n  ... (%d lines in all)".formatted(values.size())
                : text.toString();
    }

    private List<String> warnings() {
        return Stream.of(
                        votes().stream(),
                        changes(Change.IrreversibleChange.class).map(Change::text),
                        changes(Change.WarningChange.class).map(Change.WarningChange::warning),
                        StepOutcome.warnings(essential(false)).stream())
                .flatMap(lines -> lines)
                .toList();
    }

    private List<StepOutcome> essential(boolean aboutClients) {
        return plan.report().outcomes().stream()
                .filter(outcome -> !outcome.warnings().isEmpty())
                .filter(outcome ->
                        StepDescription.of(outcome.step().title()).is(StepDescription.Option.CLIENTS) == aboutClients)
                .map(outcome -> outcome.withoutWarnings(outcome.step().details()))
                .toList();
    }

    /** How many failures the cluster can tolerate when it has the fewest votes. */
    private Optional<String> votes() {
        TreeMap<Integer, Set<String>> bySpareVotes = new TreeMap<>();
        for (PlanRow row : open()) {
            for (Change change : row.changes()) {
                if (change instanceof Change.VotingChange votes) {
                    bySpareVotes
                            .computeIfAbsent(votes.healthy() - votes.needed(), _ -> new LinkedHashSet<>())
                            .add(row.target());
                }
            }
        }
        return Optional.ofNullable(bySpareVotes.firstEntry())
                .map(fewest -> tolerance(fewest.getKey(), fewest.getValue()));
    }

    private static String tolerance(int spare, Set<String> members) {
        String meaning = spare < 0
                ? "the cluster has NO QUORUM and cannot accept writes"
                : spare == 0
                        ? "another failure would stop the cluster"
                        : "the cluster can tolerate %d more %s".formatted(spare, spare == 1 ? "failure" : "failures");
        return (members.size() == 1
                        ? "without " + StepDescription.inSentence(members)
                        : "while a member is out of service")
                + ", " + meaning;
    }

    /** One entry for each place, with all the targets that have something there. */
    private List<String> kept() {
        Map<List<String>, Map<String, String>> places = new LinkedHashMap<>();
        for (PlanRow row : open()) {
            for (Change change : row.changes()) {
                if (change instanceof Change.KeepingChange kept) {
                    String path = heading.shown(kept.where());
                    places.computeIfAbsent(
                                    List.of(kept.what(), plan.names().without(row.target(), path)),
                                    _ -> new LinkedHashMap<>())
                            .put(row.target(), path);
                }
            }
        }
        List<String> lines = new ArrayList<>();
        places.forEach((place, paths) -> lines.add("%s%s: %s"
                .formatted(
                        place.getFirst(),
                        paths.keySet().equals(Set.of(heading.name()))
                                ? ""
                                : " of " + StepDescription.inSentence(named(paths.keySet())),
                        paths.size() == 1 ? paths.values().iterator().next() : place.getLast())));
        return lines;
    }
}
