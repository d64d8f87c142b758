package dev.quorate.kernel.finding;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks of one thing, in order. All of them run, so that the operator sees all findings at once. */
public record Checks<T>(List<Check<? super T>> all) implements Check<T> {

    public Checks {
        all = List.copyOf(all);
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only copied
    public static <T> Checks<T> of(Check<? super T>... checks) {
        return new Checks<T>(List.of(checks));
    }

    @Override
    public void check(T subject, Findings findings) {
        for (Check<? super T> check : all) {
            check.check(subject, findings);
        }
    }

    /** Runs the checks and returns their findings, the most severe first. */
    public List<Finding> findings(T subject) {
        Findings findings = new Findings();
        check(subject, findings);
        return findings.worstFirst();
    }

    /**
     * Passes all findings to {@code note}, unless one of them blocks a change of {@code subject}.
     *
     * @throws OperatorException if there are blockers; the message lists them with their remedies
     */
    public void pass(T subject, Consumer<String> note) {
        List<Finding> findings = findings(subject);
        List<Finding> blockers = findings.stream()
                .filter(finding -> finding.severity() == Severity.BLOCKER)
                .toList();
        if (!blockers.isEmpty()) {
            throw refusal(blockers);
        }
        findings.forEach(finding ->
                note.accept(finding.severity().word() + ": " + finding.message() + " (" + finding.remedy() + ")"));
    }

    private static OperatorException refusal(List<Finding> blockers) {
        String what = blockers.stream().map(Finding::message).collect(Collectors.joining("\n  and "));
        String remedies = blockers.stream().map(Finding::remedy).distinct().collect(Collectors.joining("; "));
        return OperatorException.of(ExitCode.INVALID_INPUT, what, remedies);
    }
}
