package dev.quorate.change.recovery;

import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A recovery that has begun and is not complete.
 *
 * @param line that began it and, unless it is obsolete, continues it; without the name of the cluster
 * @param age the time since it began
 * @param phase according to the hosts that answer
 * @param silent its members whose hosts do not answer
 * @param holder the recovery that is running now, if any
 * @param phaseKnown false if only the files of serving members could show it, and those were not read
 * @param lack what this machine needs to continue it; {@code line} must not be advised then
 * @param without the members that it excludes
 */
public record UnfinishedRecovery(
        String line,
        Duration age,
        RecoveryPhase phase,
        List<String> silent,
        Optional<String> holder,
        boolean phaseKnown,
        Optional<Lack> lack,
        Set<String> without) {

    /** What only the machine that began a recovery has. */
    public enum Lack {
        SNAPSHOT,
        SURVIVING_DATA
    }

    public UnfinishedRecovery(
            String line, Duration age, RecoveryPhase phase, List<String> silent, Optional<String> holder) {
        this(line, age, phase, silent, holder, true, Optional.empty(), Set.of());
    }

    /** The members that must not start any more, because another one may have its new data. */
    public Set<String> excluded() {
        return phase == RecoveryPhase.PREPARING ? Set.of() : without;
    }
    /** Reads the record of a recovery, and what the hosts that answer show of its progress. */
    @FunctionalInterface
    public interface Source {

        Optional<UnfinishedRecovery> find(KnownCluster cluster, List<NodeLayout> answering) throws InterruptedException;
    }
}
