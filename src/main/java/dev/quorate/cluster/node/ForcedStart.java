package dev.quorate.cluster.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Starts a stopped member once with {@code force-new-cluster}, and leaves nothing that would do so again. */
public interface ForcedStart {

    /** Runs etcd by itself on the data in a directory, until it has applied its log. */
    @FunctionalInterface
    interface Replay {
        void run(Path directory) throws InterruptedException;
    }

    /** Why it cannot be done for this member. */
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    /** What a plan shows. */
    List<String> changes();

    /** What a plan shows when it is done. */
    String result();

    boolean hasRemains() throws InterruptedException;

    /** @param replay for a runtime that cannot pass the option to the member itself */
    void start(Replay replay) throws InterruptedException;

    /** Belongs after the member has been stopped again. */
    default void removeRemains() throws InterruptedException {}
}
