package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Check;

/** A check of {@code doctor}. It needs a constructor without parameters, and makes no requests. */
interface DoctorCheck extends Check<ExaminedCluster> {

    /** Whether its findings are a cause of others, so that they come first among those of their severity. */
    default boolean explainsOthers() {
        return false;
    }
}
