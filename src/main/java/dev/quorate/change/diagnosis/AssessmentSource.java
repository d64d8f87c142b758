package dev.quorate.change.diagnosis;

/** Makes the assessment of the session's cluster that {@code recover} shows. */
@FunctionalInterface
public interface AssessmentSource {

    Assessment diagnose() throws InterruptedException;
}
