package dev.quorate.feature.rescue.recover;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lays out advice for a person. An option in which the operator runs other programs or sets variables has numbered steps. */
public final class AdviceLines {

    private static final String THEN = "then: ";
    private static final String INDENT = " ".repeat(Report.NEXT.length());

    private AdviceLines() {}

    /** The lines for a pipe. */
    public static List<String> of(RepairOptions options) {
        List<String> lines = new ArrayList<>();
        for (Option each : options.all()) {
            String lead = lines.isEmpty() ? "do: " : "or: ";
            lines.addAll(
                    each.isProcedure() ? numbered(lead, each.steps()) : plain(lead, each.steps(), adoption(options)));
        }
        return lines;
    }

    /** The only step that is shown as the adoption of the cluster. */
    private static Optional<Advice> adoption(RepairOptions options) {
        return options.steps().stream()
                .filter(step -> step.afterAdoption().isPresent())
                .findFirst();
    }

    /** For a terminal. The steps of a long fallback are a detail. */
    static Report report(RepairOptions options) {
        Report report = Report.empty();
        List<String> commands = commands(options.steps());
        List<String> losses = options.steps().stream()
                .filter(step -> step.loss().writes())
                .map(step -> new AdviceText(step).outcome())
                .toList();
        String lead = Report.NEXT;
        for (Option each : options.all()) {
            Report steps = Report.empty();
            for (String line : each.isProcedure() ? numbered(lead, each.steps()) : explained(lead, each.steps())) {
                steps.append(
                        commands.stream().anyMatch(line::endsWith)
                                ? Report.empty().verbatim(line)
                                : Report.of(
                                        line, losses.stream().anyMatch(line::endsWith) ? Emphasis.BAD : Emphasis.NONE));
            }
            if (each.isProcedure() && isFallback(each, options)) {
                String folded = "%s%s: a procedure of %d manual steps; to see them, add --full"
                        .formatted(
                                lead,
                                new AdviceText(each.first()).condition(),
                                each.steps().size());
                report.summary(brief -> brief.fact(folded)).details(full -> full.append(steps));
            } else {
                report.append(steps);
            }
            lead = "  or: ";
        }
        return report;
    }

    /** What is left to do on a healthy cluster, in a line each. The facts above it give the reasons. */
    static Report remaining(List<Advice> steps) {
        Report report = Report.empty();
        for (Advice step : withAdoption(steps)) {
            if (step.isManual() || step.loss().writes()) {
                report.next(step.text());
            } else {
                report.nextCommand(step.command());
            }
            if (!step.shell().isEmpty()) {
                report.verbatim(INDENT + "$ " + step.shell());
            }
        }
        return report;
    }

    /** The adoption becomes a step of its own, before the first one that needs it. */
    private static List<Advice> withAdoption(List<Advice> steps) {
        Optional<Advice> adoption = adoption(RepairOptions.of(steps));
        return steps.stream()
                .flatMap(step -> Stream.concat(
                        adoption.filter(step::equals).stream(),
                        Stream.of(step.afterAdoption().orElse(step))))
                .toList();
    }

    private static List<String> explained(String lead, List<Advice> option) {
        List<String> lines = new ArrayList<>();
        for (Advice step : withAdoption(option)) {
            lines.add((lines.isEmpty() ? lead : THEN) + step.instruction());
            if (!step.isManual() && step.afterAdoption().isEmpty()) {
                lines.add(INDENT + step.effect());
            }
        }
        return lines;
    }

    /** Whether a look at the hosts comes first, and may make it needless. Who has specified a snapshot wants to see its steps. */
    private static boolean isFallback(Option option, RepairOptions options) {
        return option.first().conditional()
                && options.next().stream().anyMatch(step -> step.action() == Action.DIAGNOSE_OVER_SSH)
                && option.steps().stream().noneMatch(step -> step.action() == Action.COPY_SNAPSHOT);
    }

    private static List<String> plain(String lead, List<Advice> option, Optional<Advice> adoption) {
        List<String> lines = new ArrayList<>();
        for (Advice given : option) {
            Optional<Advice> later = adoption.equals(Optional.of(given)) ? Optional.empty() : given.afterAdoption();
            Advice step = later.orElse(given);
            String start = (lines.isEmpty() ? lead : THEN) + (later.isPresent() ? "(after the adoption) " : "");
            lines.addAll(
                    step.isManual()
                            ? List.of(start + "(manually) " + step.instruction())
                            : List.of(start + step.instruction(), "    " + step.effect()));
        }
        return lines;
    }

    /** What the operator may want to copy. */
    static List<String> commands(List<Advice> steps) {
        return steps.stream()
                .flatMap(step -> Stream.concat(Stream.of(step), step.afterAdoption().stream()))
                .flatMap(step -> Stream.of(step.command(), step.shell()))
                .filter(command -> !command.isEmpty())
                .toList();
    }

    private static List<String> numbered(String lead, List<Advice> option) {
        Advice first = option.getFirst();
        List<String> lines = new ArrayList<>();
        lines.add(lead + (first.conditional() ? new AdviceText(first).condition() + ", " : "") + "follow these steps:");
        for (int index = 0; index < option.size(); index++) {
            Advice step = option.get(index);
            String effect = index == 0 ? new AdviceText(step).outcome() : step.effect();
            String number = "  %d. ".formatted(index + 1);
            String indent = " ".repeat(number.length());
            lines.addAll(
                    step.isManual() ? List.of(number + effect) : List.of(number + step.command(), indent + effect));
            step.settings().forEach(setting -> lines.add(indent + "  " + setting));
            if (!step.shell().isEmpty()) {
                lines.add(indent + "$ " + step.shell());
            }
        }
        return lines;
    }
}
