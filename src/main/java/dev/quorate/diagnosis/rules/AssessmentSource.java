package dev.quorate.diagnosis.rules;

/** Makes the assessment of the session's cluster that {@code recover} shows. */
@FunctionalInterface
public interface AssessmentSource {

    Assessment diagnose() throws InterruptedException;
}
