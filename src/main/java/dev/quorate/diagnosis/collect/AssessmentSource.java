package dev.quorate.diagnosis.collect;

import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.command.Values;

/** Makes the assessment of the session's cluster. */
@FunctionalInterface
public interface AssessmentSource {

    Assessment diagnose(Values command, Depth depth) throws InterruptedException;
}
