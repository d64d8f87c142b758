package dev.quorate.feature.rescue.mistakes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** One command at the terminal, and what can be read from its screen. */
record Session(String command, String screen, int status) {

    /** The status of a command that the operator has stopped waiting for. */
    static final int TIMED_OUT = -1;

    private static final Pattern VERDICT =
            Pattern.compile("(?m)^(?:The state of )?etcd(?:-\\d+)? (?:is|has|was|serves|denies|runs|cannot) .*");
    private static final Pattern STEP = Pattern.compile("(?m)^(Next|then|  or): (.*)((?:\\n {6}.*)*)");
    private static final Pattern COMMAND = Pattern.compile("(recover|cluster|member|host|space|snapshot|alarm)( .*)?");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z]{3,}\\b");

    /** A step of the advice, with the indented lines below it. */
    record Step(String line, String rest) {

        /** Whether it is a complete command of Quorate without a precondition. */
        boolean canBeTyped() {
            return COMMAND.matcher(line).matches() && !PLACEHOLDER.matcher(line).find() && !rest.contains("only if");
        }
    }

    /** Whether it is {@code recover} itself, and not one of its subcommands. */
    boolean diagnoses() {
        return diagnoses(command);
    }

    static boolean diagnoses(String command) {
        return command.matches("recover( etcd(-\\d+)?)?( --.*)?");
    }

    List<String> verdicts() {
        return VERDICT.matcher(screen).results().map(MatchResult::group).toList();
    }

    /** The alternatives that the advice gives, each with its steps. */
    List<List<Step>> options() {
        List<List<Step>> options = new ArrayList<>();
        for (MatchResult found : STEP.matcher(screen).results().toList()) {
            if (options.isEmpty() || !found.group(1).equals("then")) {
                options.add(new ArrayList<>());
            }
            options.getLast().add(new Step(found.group(2), found.group(3)));
        }
        return options;
    }

    /** The command that has failed: this one, or a step of {@code --repair}. */
    Optional<String> failure() {
        if (!diagnoses()) {
            return status > 0 ? Optional.of(command) : Optional.empty();
        }
        return Pattern.compile("(?m)^ *Failed:? +(.*)")
                .matcher(screen)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    boolean statesLoss() {
        return Pattern.compile("(?m)^ *Loses +(?!no)|writes .* (are|may be) lost")
                .matcher(screen)
                .find();
    }

    @Override
    public String toString() {
        return "$ quorate %s%n%s%n[%s]%n"
                .formatted(command, screen, status == TIMED_OUT ? "timed out" : "exit " + status);
    }
}
