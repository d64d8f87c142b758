package dev.quorate.diagnosis.rules;

import dev.quorate.testing.Golden;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Assesses all generated clusters. Every test of them is in this class, because each class would assess them again. */
@Timeout(900)
class EveryAdviceIT extends AdviceInvariants {

    EveryAdviceIT() {
        super(everyCluster());
    }

    @Test
    void isAsRecorded() {
        Golden.of(EveryAdviceIT.class).check("diagnoses.txt", new FrozenDiagnoses().of(assessed));
    }
}
