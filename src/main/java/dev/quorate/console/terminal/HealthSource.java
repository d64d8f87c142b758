package dev.quorate.console.terminal;

import dev.quorate.diagnosis.prompt.SeenHealth;
import java.util.Optional;

/** Checks the health of the session's cluster. */
@FunctionalInterface
public interface HealthSource {

    /** The health of the cluster, or empty if it cannot be determined. May take a few seconds. */
    Optional<SeenHealth> probe() throws Exception;
}
