package dev.quorate.change.view;

import dev.quorate.kernel.command.Invocation;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A plan in a few lines, for an operator who must confirm it on a small screen: what happens, the votes at the lowest point,
 * what is kept where, and the changed lines of files. Obstacles, questions and warnings are never left out.
 */
public final class ShortPlan implements View {

    private static final int COLUMNS = 80;

    /** A plan of at most this many lines is shown whole. */
    private static final int FEW_LINES = 10;

    private static final int MAX_STEPS = 14;
    private static final int MAX_EDITED_LINES = 6;

    private final PlanView plan;
    private final List<PlanRow> open;

    ShortPlan(PlanView plan) {
        this.plan = plan;
        this.open = plan.rows(PlanRow.State.NEEDED, PlanRow.State.LATER);
    }

    /** The short form of a long plan if {@code invocation} can ask at a terminal, otherwise the plan itself. */
    public static View toConfirm(PlanView plan, Invocation invocation) {
        boolean atTerminal = invocation.format() == OutputFormat.AUTO || invocation.redirectedAtPrompt();
        return invocation.interactive() && atTerminal && height(plan) > FEW_LINES ? new ShortPlan(plan) : plan;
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
        steps().forEach(out::words);
        votes().ifPresent(out::words);
        kept().forEach(out::words);
        edits(out);
        warningsAmongChanges().forEach(out::words);
        plan.questions().forEach(out::words);
        plan.warnings().forEach(warning -> out.words("warning: " + warning));
        out.words("Type ? to see the details of each step.");
    }

    /** A numbered list. If the steps are too many, the last ones are only counted. */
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
        int shown = sentences.size() > MAX_STEPS ? MAX_STEPS - 1 : sentences.size();
        List<String> lines = new ArrayList<>();
        for (int index = 0; index < shown; index++) {
            lines.add(PlanView.number(index, shown) + sentences.get(index));
        }
        if (shown < sentences.size()) {
            lines.add("%d more steps follow.".formatted(sentences.size() - shown));
        }
        return lines;
    }

    /** How many failures the cluster can tolerate when it has the fewest votes. */
    private Optional<String> votes() {
        TreeMap<Integer, Set<String>> bySpareVotes = new TreeMap<>();
        for (PlanRow row : open) {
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
        return "While %s is out of service, %s."
                .formatted(members.size() == 1 ? StepDescription.inSentence(members) : "a member", meaning);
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
                                StepDescription.inSentence(place.getValue()),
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
        if (edited.size() > MAX_EDITED_LINES) {
            out.words("%d lines will change in files.".formatted(edited.size()));
        } else if (!edited.isEmpty()) {
            out.words("These lines will change in files:");
            edited.forEach(change -> PlanView.show(change, out));
        }
    }
}
