package dev.quorate.diagnosis.collect;

import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.rules.Assessment;

/** Makes the assessment of the session's cluster. */
@FunctionalInterface
public interface AssessmentSource {

    Assessment diagnose(Depth depth) throws InterruptedException;
}
