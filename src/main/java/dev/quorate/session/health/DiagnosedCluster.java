package dev.quorate.session.health;

import java.util.Optional;

/**
 * A diagnosis, with the answers of the members that it rests on.
 *
 * @param state empty if no endpoint returned the member list
 */
public record DiagnosedCluster(Diagnosis diagnosis, Optional<ClusterState> state, MemberHashes hashes) {

    /** Makes the diagnosis of the session's cluster that {@code recover} shows. */
    @FunctionalInterface
    public interface Source {

        DiagnosedCluster diagnose() throws InterruptedException;
    }
}
