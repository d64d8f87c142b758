package dev.quorate.cluster.home;

import dev.quorate.cluster.state.StateFile;
import dev.quorate.cluster.state.Stored;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The record of the members that have joined the cluster; empty until the cluster has been created. */
public record JoinedMembers(List<String> names) {

    public JoinedMembers {
        names = List.copyOf(names);
    }

    /** If the record is damaged, the cluster still exists, so the members of the applied file stand in. */
    public static JoinedMembers of(ClusterDirectory clusterDirectory) {
        Stored<List<String>> names = read(clusterDirectory);
        return new JoinedMembers(
                names.isUnusable()
                        ? new AppliedJournal(clusterDirectory)
                                .complete()
                                .map(file -> namesOf(file.spec()))
                                .orElse(List.of())
                        : names.value().orElse(List.of()));
    }

    public static Stored<List<String>> read(ClusterDirectory clusterDirectory) {
        return clusterDirectory
                .state(StateFile.JOINED)
                .read(text -> Optional.of(text.lines().toList())
                        .filter(names -> names.stream().allMatch(NodeSpec::isValidName)));
    }

    private static List<String> namesOf(ClusterSpec spec) {
        return spec.members().stream().map(NodeSpec::name).toList();
    }

    /** Whether {@code name} is a new member of a cluster that already exists. */
    public boolean isNewcomer(String name) {
        return !names.isEmpty() && !names.contains(name);
    }

    public boolean has(String name) {
        return names.contains(name);
    }

    /** Records all members of {@code spec}, a cluster that is already running. */
    public static void keep(ClusterDirectory clusterDirectory, ClusterSpec spec) {
        clusterDirectory.state(StateFile.JOINED).setLines(namesOf(spec));
    }

    /** The content of the record for {@code members}; empty if there are none, so that no record is kept. */
    public static Optional<String> text(Collection<String> members) {
        String text = members.stream().map(name -> name + "\n").collect(Collectors.joining());
        return Optional.of(text).filter(lines -> !lines.isEmpty());
    }
}
