package dev.quorate.change.view;

import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.StepDescription;
import java.io.ByteArrayOutputStream;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A plan in a few lines, for an operator who must confirm it on a small screen: what happens, the votes at the lowest point,
 * what is kept where, and the changed lines of files. Obstacles, questions and warnings are never left out.
 */
public final class ShortPlan implements Foldable {

    private static final int COLUMNS = 80;

    /** A plan of at most this many lines is shown whole. */
    private static final int FEW_LINES = 10;

    private static final int MIN_STEPS = 7;

    /** So many of the steps that do more than install a member are shown even if the screen scrolls. */
    private static final int MIN_MAIN_STEPS = 13;

    private static final int MAX_EDITED_LINES = 6;

    private final PlanView plan;
    private final List<PlanRow> open;
    private final List<AlikeRows> steps;
    private final Risk risk;
    private final int maxSteps;

    private ShortPlan(PlanView plan, Risk risk, int maxSteps) {
        this.plan = plan;
        this.risk = risk;
        this.maxSteps = maxSteps;
        this.steps = AlikeRows.of(
                plan.shownRows().stream().map(PlanRow::withoutDetails).toList(), OwnNames.NONE);
        this.open = plan.rows(PlanRow.State.NEEDED, PlanRow.State.LATER);
    }

    /** The short form of a long plan if {@code invocation} can ask at a terminal, otherwise the plan itself. */
    public static View toConfirm(PlanView plan, Risk risk, Invocation invocation) {
        boolean atTerminal = invocation.format() == OutputFormat.AUTO || invocation.redirectedAtPrompt();
        return invocation.interactive() && atTerminal && !invocation.full() && height(plan) > FEW_LINES
                ? new ShortPlan(plan, risk, Integer.MAX_VALUE)
                : plan;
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
        String count = maxSteps < steps.size() ? "%d of %d steps are shown. ".formatted(maxSteps, steps.size()) : "";
        out.words(count + "Type ? to see the details of each step.");
    }

    /** Omits one more step each time. */
    @Override
    public Stream<View> shorter() {
        long main = steps.stream().filter(step -> !installs(step)).count();
        return IntStream.rangeClosed(1, steps.size() - Math.clamp(main, MIN_STEPS, MIN_MAIN_STEPS))
                .mapToObj(fewer -> new ShortPlan(plan, risk, steps.size() - fewer));
    }

    /** The risk and the question, and above the plan the command and the heading. */
    @Override
    public int rowsAfter(Surface surface) {
        return surface.rowsOf(risk.consequence()) + 3;
    }

    /** A numbered list. Steps that only install a member are the first to be omitted, and then the last ones. */
    private Stream<String> steps() {
        return IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.comparing(index -> installs(steps.get(index))))
                .limit(maxSteps)
                .sorted()
                .map(index ->
                        PlanView.number(index, steps.size()) + steps.get(index).action(plan.detail()) + ".");
    }

    private static boolean installs(AlikeRows step) {
        return !PlanDetail.BRIEF.shows(step.first().step());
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
