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
    private static final int LABEL = 9;

    /** A plan of at most this many lines is shown whole. */
    private static final int FEW_LINES = 10;

    private static final int MOST_STEP_LINES = 5;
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
        labelled("steps", steps(), out);
        labelled("votes", votes().map(ShortPlan::folded).orElse(List.of()), out);
        labelled("keeps", kept(), out);
        edits(out);
        warningsAmongChanges().forEach(out::words);
        plan.questions().forEach(out::words);
        plan.warnings().forEach(warning -> out.words("warning: " + warning));
        out.words("answer ? to see each step (%d in all)".formatted(open.size()));
    }

    private static void labelled(String label, List<String> lines, LineSink out) {
        for (int index = 0; index < lines.size(); index++) {
            out.line("%-" + LABEL + "s%s", index == 0 ? label + ":" : "", lines.get(index));
        }
    }

    private static List<String> folded(String text) {
        return Folding.fold(text, COLUMNS - LABEL - 1);
    }

    /** The titles in their order. If they are too many, the last ones are only counted. */
    private List<String> steps() {
        Map<String, Set<String>> targets = new LinkedHashMap<>();
        open.forEach(row ->
                targets.computeIfAbsent(row.step(), _ -> new LinkedHashSet<>()).add(row.target()));
        List<String> titles = List.copyOf(targets.keySet());
        for (int shown = titles.size(); ; shown--) {
            String more = shown < titles.size() ? "; and %d more".formatted(titles.size() - shown) : "";
            List<String> lines = folded(inOrder(titles.subList(0, shown), targets) + more);
            if (lines.size() <= MOST_STEP_LINES || shown <= 1) {
                return lines;
            }
        }
    }

    /** {@code prod: save snapshot; etcd1: remove member, stop member}. */
    private static String inOrder(List<String> titles, Map<String, Set<String>> targets) {
        StringBuilder text = new StringBuilder();
        Set<String> before = Set.of();
        for (String title : titles) {
            Set<String> own = targets.getOrDefault(title, Set.of());
            if (own.equals(before)) {
                text.append(", ");
            } else {
                text.append(text.isEmpty() ? "on " : "; on ")
                        .append(String.join(", ", own))
                        .append(": ");
            }
            text.append(title);
            before = own;
        }
        return text.toString();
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
        String meaning = spare < 0 ? "NO QUORUM meanwhile" : (spare == 0 ? "no other" : spare + " more") + " may fail";
        return "%d of %d at the lowest point, %d needed: %s"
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
                .map(place -> "%s of %s in %s"
                        .formatted(
                                place.getKey().getFirst(),
                                String.join(", ", place.getValue()),
                                place.getKey().getLast()))
                .flatMap(text -> folded(text).stream())
                .toList();
    }

    private Stream<String> warningsAmongChanges() {
        return open.stream()
                .flatMap(row -> row.changes().stream())
                .map(Change::text)
                .filter(text -> text.startsWith("warning: "))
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
            labelled("files", List.of("%d lines change".formatted(edited.size())), out);
        } else if (!edited.isEmpty()) {
            labelled("files", List.of("these lines change:"), out);
            edited.forEach(change -> out.change(" ".repeat(LABEL) + change.text()));
        }
    }
}
