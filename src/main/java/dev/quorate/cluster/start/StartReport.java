package dev.quorate.cluster.start;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the lines of the script {@code check-start} into obstacles. */
record StartReport(Node node) {

    StartRequirements.Result parse(String output) throws InterruptedException {
        Map<String, List<String>> found = output.lines()
                .distinct()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.groupingBy(
                        words -> words[0],
                        LinkedHashMap::new,
                        Collectors.mapping(words -> words[1], Collectors.toList())));
        if (found.containsKey("no-user") && DataOwner.of(node).allocated()) {
            found.remove("no-user");
        }
        List<HostFact> obstacles =
                new ArrayList<>(ownership(found.containsKey("top"), found.getOrDefault("owner", List.of())));
        found.forEach(
                (word, details) -> details.forEach(detail -> fact(word, detail).ifPresent(obstacles::add)));
        return new StartRequirements.Result(obstacles, found.getOrDefault("unchecked", List.of()));
    }

    private Optional<HostFact> fact(String word, String detail) {
        if (word.equals("mode")) {
            return Optional.of(HostFact.of(word, detail, ShellCommand.quote(detail)));
        }
        return HostFact.ifKnown(
                "start-" + word, detail, owner().isEmpty() ? "the user that runs etcd" : owner(), node.dataDirectory());
    }

    /** Empty for the user who runs the console. */
    String owner() {
        return node.owner().map(String::valueOf).orElse("");
    }

    /**
     * Data that was restored, copied or defragmented by hand often belongs to root.
     *
     * @param content the first file of the data that has another owner, if any
     */
    private List<HostFact> ownership(boolean directory, List<String> content) {
        if (!directory && content.isEmpty()) {
            return List.of();
        }
        String partial = directory ? "owner-of-directory" : "owner-of-content";
        return List.of(HostFact.of(
                directory && !content.isEmpty() ? "owner-of-both" : partial,
                directory ? node.dataDirectory() : content.getFirst(),
                ShellCommand.quote(owner()),
                ShellCommand.quote(node.dataDirectory().toString()),
                Stream.concat(
                                Stream.of(node.data()),
                                node.stateDirectories().stream().skip(1))
                        .map(path -> ShellCommand.quote(path.toString()))
                        .collect(Collectors.joining(" "))));
    }
}
