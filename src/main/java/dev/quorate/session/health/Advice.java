package dev.quorate.session.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Something to do.
 *
 * @param command to type; empty if it is not done with this program
 * @param effect what it does and what it costs
 * @param further whether it is needed after the advice before it, and is no alternative to that
 */
public record Advice(String command, String effect, boolean further) {

    public static final String NOTHING_LOST = "nothing is lost";

    public Advice(String command, String effect) {
        this(command, effect, false);
    }

    /** The same, as a further step after the advice before it. */
    public Advice afterwards() {
        return new Advice(command, effect, true);
    }

    /** {@code steps} without repetitions, each after the one before it. */
    public static List<Advice> inOrder(List<Advice> steps) {
        Map<String, Advice> distinct = new LinkedHashMap<>();
        steps.forEach(step ->
                distinct.putIfAbsent(step.action(), new Advice(step.command, step.effect, !distinct.isEmpty())));
        return List.copyOf(distinct.values());
    }

    /** The command, or else what a person must do. */
    public String action() {
        return command.isEmpty() ? effect : command;
    }

    /** The command with its effect. */
    public String text() {
        return command.isEmpty() ? effect : command + " (" + effect + ")";
    }
}
