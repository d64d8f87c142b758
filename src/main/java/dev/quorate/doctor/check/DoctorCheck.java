package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Check;

/** A check of {@code doctor}. It needs a constructor without parameters, and makes no requests. */
interface DoctorCheck extends Check<LivingCluster> {

    /** Whether its findings are a cause of others, so that they come first among those of their severity. */
    default boolean explainsOthers() {
        return false;
    }
}
