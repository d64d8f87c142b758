package dev.quorate.diagnosis.evidence;

import java.util.Optional;

/**
 * The cluster that a diagnosis is about.
 *
 * @param name its name, or its first endpoint
 * @param scope what commands need to mean this cluster, with a space before it; empty if they mean it anyway
 * @param unknown empty if it has a cluster file
 */
public record EvidenceSubject(String name, String scope, Known known, Optional<UnknownCluster> unknown) {

    /** How much this machine knows of a cluster. */
    public enum Known {
        /** Only its endpoints. */
        ENDPOINTS,
        /** Its hosts, but not that it has ever run on them. */
        CLUSTER_FILE,
        /** Its hosts, and that it has run on them. */
        HOSTS
    }
}
