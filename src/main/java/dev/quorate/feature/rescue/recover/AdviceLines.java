package dev.quorate.feature.rescue.recover;

import dev.quorate.diagnosis.advice.Advice;
import dev.quorate.diagnosis.advice.AdviceOrder;
import dev.quorate.diagnosis.advice.AdviceText;
import java.util.ArrayList;
import java.util.List;

/** Lays out advice for a person. An option in which the operator runs other programs or sets variables has numbered steps. */
public final class AdviceLines {

    private AdviceLines() {}

    public static List<String> of(List<Advice> advice) {
        List<String> lines = new ArrayList<>();
        for (List<Advice> option : AdviceOrder.options(advice)) {
            String lead = lines.isEmpty() ? "do: " : "or: ";
            boolean procedure = option.stream()
                    .anyMatch(
                            step -> !step.shell().isEmpty() || !step.settings().isEmpty());
            lines.addAll(procedure ? numbered(lead, option) : plain(lead, option));
        }
        return lines;
    }

    private static List<String> plain(String lead, List<Advice> option) {
        List<String> lines = new ArrayList<>();
        for (Advice step : option) {
            lines.add((lines.isEmpty() ? lead : "then: ")
                    + (step.command().isEmpty() ? "(manually) " : "")
                    + step.instruction());
            if (!step.command().isEmpty()) {
                lines.add("    " + step.effect());
            }
        }
        return lines;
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
                    step.command().isEmpty()
                            ? List.of(number + effect)
                            : List.of(number + step.command(), indent + effect));
            step.settings().forEach(setting -> lines.add(indent + "  " + setting));
            if (!step.shell().isEmpty()) {
                lines.add(indent + "$ " + step.shell());
            }
        }
        return lines;
    }
}
