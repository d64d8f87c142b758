package dev.quorate.cluster.node;

import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Changes the settings of members. A runtime that refuses {@link OwnerTask#CONFIGURE} only has its own way to {@link #join}. */
public interface SettingsEdits {

    /** Makes etcd's configuration match the cluster file. Files that are moved aside get {@code mark} in their names. */
    default Optional<Step> writeConfiguration(NodeLayout layout, String mark, EditScope scope) {
        return Optional.empty();
    }

    /** Makes what starts the member match the cluster file. */
    default Optional<Step> writeService(NodeLayout layout, EditScope scope) {
        return Optional.empty();
    }

    /** The files that {@link #writeConfiguration} and {@link #writeService} may write or move aside. */
    default Set<Path> files(NodeLayout layout) throws InterruptedException {
        Set<Path> files = new LinkedHashSet<>();
        layout.configurationFile().ifPresent(file -> files.add(file.path()));
        files.add(layout.spec().service().file());
        files.addAll(layout.otherForms("").paths());
        files.addAll(layout.runtime().installation().otherSources(layout));
        return files;
    }

    /** The binary with which new settings are tried: {@code onHost}, if members run a binary of their host. */
    default TrialProgram trialProgram(TrialProgram onHost) {
        return new TrialProgram.Unavailable("etcd runs from a container image");
    }

    /** What {@link #writeService} writes, for messages: {@code its manifest}. */
    default String definitionName() {
        return "the unit";
    }

    /** What lets a member that was added to the cluster join it at its next start. */
    default List<JoinStep> join(NodeLayout layout, String mark) {
        return List.of(
                new JoinStep(
                        layout.configurationFile().map(RenderedFile::path).stream()
                                .toList(),
                        known -> writeConfiguration(known, mark, EditScope.ESSENTIALS)),
                new JoinStep(
                        List.of(layout.spec().service().file()), known -> writeService(known, EditScope.ESSENTIALS)));
    }

    /** The file that starts a member, if Quorate writes it as a whole. */
    default Optional<RenderedFile> render(ServiceUnit unit) {
        return Optional.empty();
    }

    /** Changes flags for a drill, if they are not in a file that {@link #render} or the cluster file describes. */
    default Optional<TemporaryFlags> temporaryFlags(Node node) {
        return Optional.empty();
    }

    /**
     * Edits the definition of a member so that it does not create a cluster of its own when it has lost its data. Empty if its
     * owner does not define members in that way.
     */
    default Optional<GuardStep> guardDefinition(Node node) {
        return Optional.empty();
    }

    /** Points a stopped member that was given the data of a separate cluster at its original directory. */
    default Optional<Step> revertDataDirectory(NodeLayout layout) {
        return Optional.empty();
    }

    /**
     * @param files that it changes
     * @param step for the member with the membership that the cluster reports
     */
    record JoinStep(List<Path> files, Function<NodeLayout, Optional<Step>> step) {}

    /** An edit that takes effect when the member is restarted. */
    interface GuardStep extends Step {
        RestartCause awaited();
    }
}
