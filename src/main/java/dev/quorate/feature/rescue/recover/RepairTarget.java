package dev.quorate.feature.rescue.recover;

import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.rules.Assessment;
import java.util.Optional;

/** The cluster that a {@link RepairLoop} works on. */
interface RepairTarget {

    Assessment diagnose() throws Exception;

    /** Later diagnoses are those of this {@code recover} command. */
    void diagnoseWith(String command);

    /**
     * Runs the adoption that {@code step} needs.
     *
     * @return the step for the adopted cluster; empty if the cluster must be diagnosed again first
     */
    Optional<Advice> adopt(Advice step);
}
