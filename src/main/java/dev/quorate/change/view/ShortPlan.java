package dev.quorate.change.view;

import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Folding;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepDescription;
import java.io.ByteArrayOutputStream;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A plan in a few lines, for an operator who must confirm it on a small screen: what happens, the votes at the lowest point,
 * what is kept where, and the changed lines of files. Obstacles, questions and warnings are never left out.
 */
public final class ShortPlan implements View {

    private static final int COLUMNS = 80;

    /** A plan of at most this many lines is shown whole. */
    private static final int FEW_LINES = 10;

    private static final int MOST_STEP_LINES = 8;
    private static final int MOST_EDITED_LINES = 6;

    private final PlanView plan;
    private final List<PlanRow> open;

    ShortPlan(PlanView plan) {
        this.plan = plan;
        this.open = plan.rows(PlanRow.State.NEEDED, PlanRow.State.LATER);
    }

    /** The short form of a long plan if {@code line} can ask at a terminal, otherwise the plan itself. */
    public static View toConfirm(PlanView plan, Invocation line) {
        boolean atTerminal = line.format() == OutputFormat.AUTO || line.redirectedAtPrompt();
        return line.interactive() && atTerminal && height(plan) > FEW_LINES ? new ShortPlan(plan) : plan;
    }

    private static long height(PlanView plan) {
        var text = new ByteArrayOutputStream();
        new ViewWriter(text, Surface.terminal(COLUMNS)).write(plan, OutputFormat.SIMPLE);
        return RawText.of(text.toByteArray()).lines().count();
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
        steps().forEach(out::line);
        votes().ifPresent(out::words);
        kept().forEach(out::words);
        edits(out);
        warningsAmongChanges().forEach(out::words);
        plan.questions().forEach(out::words);
        plan.warnings().forEach(warning -> out.words("warning: " + warning));
        out.words("Type ? to see the details of each step.");
    }

    /** One line for each step. If they are too many, they form a paragraph, and the last ones are only counted. */
    private List<String> steps() {
        List<String> sentences =
                AlikeRows.of(
                                plan.shownRows().stream()
                                        .map(PlanRow::withoutDetails)
                                        .toList(),
                                OwnNames.NONE)
                        .stream()
                        .map(step -> step.action(plan.detail()) + ".")
                        .toList();
        List<String> lines = sentences.stream()
                .flatMap(sentence -> folded(sentence).stream())
                .toList();
        for (int shown = sentences.size(); lines.size() > MOST_STEP_LINES && shown > 0; shown--) {
            lines = folded(String.join(" ", sentences.subList(0, shown)) + remaining(sentences.size() - shown));
        }
        return lines;
    }

    private static String remaining(int steps) {
        return switch (steps) {
            case 0 -> "";
            case 1 -> " 1 more step follows.";
            default -> " %d more steps follow.".formatted(steps);
        };
    }

    private static List<String> folded(String text) {
        return Folding.fold(text, COLUMNS - 1);
    }

    private Optional<String> votes() {
        return open.stream()
                .flatMap(row -> row.changes().stream())
                .flatMap(change -> change instanceof Change.VotingChange votes ? Stream.of(votes) : Stream.empty())
                .min(Comparator.comparingInt(votes -> votes.healthy() - votes.needed()))
                .map(ShortPlan::lowest);
    }

    private static String lowest(Change.VotingChange votes) {
        int spare = votes.healthy() - votes.needed();
        String meaning = spare < 0
                ? "The cluster has NO QUORUM during that time."
                : spare == 0
                        ? "The cluster cannot tolerate a failure during that time."
                        : "The cluster can tolerate %d more %s during that time."
                                .formatted(spare, spare == 1 ? "failure" : "failures");
        return "At the lowest point, %d of %d voting members will be available (quorum is %d). %s"
                .formatted(votes.healthy(), votes.voters(), votes.needed(), meaning);
    }

    /** One entry for each place, with all the targets that have something there. */
    private List<String> kept() {
        Map<List<String>, Set<String>> places = new LinkedHashMap<>();
        for (PlanRow row : open) {
            for (Change change : row.changes()) {
                if (change instanceof Change.KeepingChange kept) {
                    places.computeIfAbsent(List.of(kept.what(), kept.where().toString()), _ -> new LinkedHashSet<>())
                            .add(row.target());
                }
            }
        }
        return places.entrySet().stream()
                .map(place -> "The %s of %s will be kept in %s"
                        .formatted(
                                place.getKey().getFirst(),
                                StepDescription.list(place.getValue()),
                                place.getKey().getLast()))
                .toList();
    }

    private Stream<String> warningsAmongChanges() {
        return open.stream()
                .flatMap(row -> row.changes().stream())
                .filter(Change.WarningChange.class::isInstance)
                .map(Change::text)
                .distinct();
    }

    /** The lines that change in files, without files that are new and long. */
    private void edits(LineSink out) {
        List<Change> edited = AlikeRows.of(open, plan.names()).stream()
                .filter(alike -> !PlanView.isNewAndLong(alike))
                .flatMap(alike -> alike.first().changes().stream())
                .filter(Change.LineChange.class::isInstance)
                .distinct()
                .toList();
        if (edited.size() > MOST_EDITED_LINES) {
            out.words("%d lines will change in files.".formatted(edited.size()));
        } else if (!edited.isEmpty()) {
            out.words("These lines will change in files:");
            edited.forEach(change -> PlanView.show(change, out));
        }
    }
}
