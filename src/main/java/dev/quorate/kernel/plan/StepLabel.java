package dev.quorate.kernel.plan;

/**
 * Identifies a step in JSON, CSV and the audit log. People read its {@link StepDescription} instead.
 *
 * @param title what the step does, as an imperative: {@code write node configuration}. It is the same for all targets.
 * @param target the name of the host, member or cluster that the step changes
 * @param shownTarget the target in a sentence
 */
public record StepLabel(String title, String target, String shownTarget) {
    public StepLabel(String title, String target) {
        this(title, target, target);
    }
}
