package dev.quorate.cluster.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What is special about the data of the members of a {@link MemberRuntime}. */
public interface DataHandling {

    /** Refuses if commands on the host cannot see the data of {@code node}, and would take it for missing. */
    default void requireVisible(Node node) {}

    /** Asks the host if the cluster file may not know. */
    default DataOwner dataOwner(Node node) throws InterruptedException {
        return new DataOwner(node.owner(), false);
    }

    /**
     * Whether data that is moved aside must be next to the data directory of an isolated member, and not inside it, because its
     * {@link LifeCycle#imageScript} can delete that directory. Both are then on one volume.
     */
    default boolean parksBesideData(Node node) throws InterruptedException {
        return false;
    }

    /** Whether {@code node} is defined with another data directory, which {@link Definitions#checkDefinition} refuses unless the plan reverts it. */
    default boolean hasOtherDataDirectory(Node node) throws InterruptedException {
        return false;
    }

    /** The command of the owner that gives {@code node} an empty volume, if that is how a member moves to another machine. */
    default Optional<String> discardVolume(Node node) throws InterruptedException {
        return Optional.empty();
    }

    /** Says that {@code node} has got another volume since its cluster was created, and where the old one may be. */
    default Optional<HostFact> replacedVolume(Node node) throws InterruptedException {
        return Optional.empty();
    }

    /** The directories with data that, by the definition of {@code node}, are deleted with its pod. */
    default List<Path> temporaryDirectories(Node node) throws InterruptedException {
        return List.of();
    }
}
