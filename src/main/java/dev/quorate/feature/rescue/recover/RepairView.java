package dev.quorate.feature.rescue.recover;

import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last diagnosis of {@code recover --repair}, with the commands that it has run and the steps that are {@code left}. */
record RepairView(AssessmentView last, List<Run> runs, List<Advice> left, RepairEnd end) implements View {

    /** How a command has ended. The names are stable, because they appear in JSON. */
    enum Result {
        DONE,
        FAILED,
        DECLINED,
        INTERRUPTED;

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Run(Advice step, Result result) {

        Tree tree() {
            return Tree.fields()
                    .put("result", result.id())
                    .put("step", step.tree(false))
                    .build();
        }
    }

    /** The repairs that have ended with {@code result}. An adoption is none, unless it went wrong. */
    List<String> commands(Result result) {
        return runs.stream()
                .filter(run -> run.result() == result)
                .filter(run ->
                        result != Result.DONE || run.step().afterAdoption().isEmpty())
                .map(run -> run.step().command())
                .toList();
    }

    /** The advice of the last diagnosis, from the option that the operator's answers lead to. */
    RepairOptions options() {
        return last.assessment().diagnosis().options().beginningWith(left).mapSteps(this::asOfNow);
    }

    /** The last diagnosis may be older than the adoption. */
    private Advice asOfNow(Advice step) {
        return adopted() && !step.target().isOutdated() ? step.afterAdoption().orElse(step) : step;
    }

    private boolean adopted() {
        return runs.stream()
                .anyMatch(run -> run.result() == Result.DONE
                        && run.step().afterAdoption().isPresent());
    }

    /** What was done and what remains, for a log. */
    List<String> summary() {
        List<String> lines = new ArrayList<>();
        runs.forEach(run -> lines.add(run.result().id() + ": " + run.step().command()));
        if (runs.isEmpty()) {
            lines.add("done: nothing was changed");
        }
        lines.add("remaining: " + remaining());
        return lines;
    }

    private String remaining() {
        if (end == RepairEnd.INTERRUPTED) {
            return "unknown, because the cluster was not checked again";
        }
        Diagnosis diagnosis = last.assessment().diagnosis();
        if (left.isEmpty()) {
            return diagnosis.healthy() ? "nothing" : diagnosis.verdict();
        }
        return left.stream()
                .flatMap(step -> step.afterAdoption()
                        .map(later -> adopted() ? Stream.of(later) : Stream.of(step, later))
                        .orElseGet(() -> Stream.of(step)))
                .map(step -> step.conditional() && !step.isManual()
                        ? "%s (%s)".formatted(step.command(), new AdviceText(step).condition())
                        : step.instruction())
                .distinct()
                .collect(Collectors.joining(", then "));
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields();
        ((Tree.Fields) last.tree()).entries().forEach(field -> fields.put(field.getKey(), field.getValue()));
        return fields.put(
                        "repair",
                        Tree.fields()
                                .put("end", end.id())
                                .put("commands", Tree.array(runs, Run::tree))
                                .build())
                .build();
    }

    @Override
    public Table table() {
        return last.table();
    }

    @Override
    public void lines(LineSink out) {
        last.lines(out);
    }

    @Override
    public void fields(LineSink out) {
        last.fields(out);
    }
}
