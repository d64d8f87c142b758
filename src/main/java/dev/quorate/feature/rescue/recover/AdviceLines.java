package dev.quorate.feature.rescue.recover;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.RepairOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lays out advice for a person. An option in which the operator runs other programs or sets variables has numbered steps. */
public final class AdviceLines {

    /** After a semicolon that is not in parentheses. */
    private static final Pattern CLAUSE_END = Pattern.compile("(?<=;) (?![^()]*\\))");

    private AdviceLines() {}

    /** @param spaced for a terminal: an empty line precedes each option, each clause has its own line, and a long fallback is folded */
    public static List<String> of(RepairOptions options, boolean spaced) {
        List<String> lines = new ArrayList<>();
        Optional<Advice> adoption = options.steps().stream()
                .filter(step -> step.afterAdoption().isPresent())
                .findFirst();
        for (Option each : options.all()) {
            List<Advice> option = each.steps();
            String lead = lines.isEmpty() ? "do: " : "or: ";
            boolean procedure = each.isProcedure();
            if (spaced) {
                lines.add("");
            }
            if (procedure && spaced && isFallback(each, options)) {
                lines.add(lead + new AdviceText(each.first()).condition() + ":");
                lines.add("    a procedure of %d manual steps; to see them, run this command with --full"
                        .formatted(option.size()));
                continue;
            }
            lines.addAll(procedure ? numbered(lead, option) : plain(lead, option, adoption, spaced));
        }
        return lines;
    }

    /** The first step again, with its condition and its loss, for the end of a long screen. */
    static List<String> reminder(RepairOptions options) {
        Option first = options.all().getFirst();
        if (first.isProcedure()) {
            return List.of("Follow the numbered steps above.");
        }
        List<String> lines = plain("do: ", List.of(first.first()), Optional.of(first.first()), true);
        lines.add("Read the causes and the complete advice above first.");
        return lines;
    }

    /** Whether a look at the hosts comes first, and may make it needless. Who has specified a snapshot wants to see its steps. */
    private static boolean isFallback(Option option, RepairOptions options) {
        return option.first().conditional()
                && options.next().stream().anyMatch(step -> step.action() == Action.DIAGNOSE_OVER_SSH)
                && option.steps().stream().noneMatch(step -> step.action() == Action.COPY_SNAPSHOT);
    }

    /** @param adoption the only step that is shown as the adoption of the cluster */
    private static List<String> plain(String lead, List<Advice> option, Optional<Advice> adoption, boolean spaced) {
        List<String> lines = new ArrayList<>();
        for (Advice given : option) {
            Optional<Advice> later = adoption.equals(Optional.of(given)) ? Optional.empty() : given.afterAdoption();
            Advice step = later.orElse(given);
            String start = (lines.isEmpty() ? lead : "then: ") + (later.isPresent() ? "(after the adoption) " : "");
            List<String> effect = spaced ? clauses(step) : List.of(step.effect());
            boolean manual = step.isManual();
            if (manual) {
                lines.add(start + "(manually) " + (spaced ? effect.getFirst() : step.instruction()));
            } else {
                lines.add(start + step.instruction());
            }
            effect.stream().skip(manual ? 1 : 0).forEach(clause -> lines.add("    " + clause));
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

    private static List<String> clauses(Advice step) {
        var text = new AdviceText(step);
        return Stream.concat(
                        step.conditional() ? Stream.of(text.condition() + ":") : Stream.empty(),
                        CLAUSE_END.splitAsStream(text.outcome()))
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
