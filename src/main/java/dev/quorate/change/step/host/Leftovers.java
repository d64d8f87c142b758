package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.change.node.Node;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Distinguishes data of another etcd from the member's own. A member is configured before its first start, so the data is its
 * own if its configuration has the token of its cluster.
 */
public final class Leftovers {

    private static final String MEMBER = "member";

    private Leftovers() {}

    /**
     * The data in the data directory of {@code node}, or one level below, that an etcd created under another token than
     * {@code token}; empty if there is none.
     */
    public static List<String> of(Node node, String token) throws InterruptedException {
        Path data = node.dataDirectory();
        List<Path> places = node.host().files().list(data).stream()
                .filter(name -> !Parking.isParked(name))
                .map(name -> name.equals(MEMBER)
                        ? data.resolve(name)
                        : data.resolve(name).resolve(MEMBER))
                .toList();
        if (places.isEmpty() || isConfiguredFor(node, token)) {
            return List.of();
        }
        return node.host().files().stats(places).keySet().stream()
                .map(place -> data.relativize(place).toString())
                .toList();
    }

    private static boolean isConfiguredFor(Node node, String token) throws InterruptedException {
        HostFiles files = node.host().files();
        Path file = node.configuration().file();
        return files.stat(file).isPresent() && new String(files.read(file), StandardCharsets.UTF_8).contains(token);
    }
}
