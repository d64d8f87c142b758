package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.Node;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The metadata and SHA-256 of files on a host, read with one command for any number of files. */
public record PresentFiles(Map<Path, FileFacts> facts, Map<Path, String> sums) {

    public static PresentFiles of(Host host, List<Path> paths) throws InterruptedException {
        Map<Path, FileFacts> facts = new LinkedHashMap<>();
        Map<Path, String> sums = new LinkedHashMap<>();
        host.files().summed(paths).forEach((path, file) -> {
            facts.put(path, file.facts());
            file.sha256().ifPresent(sum -> sums.put(path, sum));
        });
        return new PresentFiles(facts, sums);
    }

    /** Like {@link #of}, but for an adopted member a symbolic link counts as the file that it leads to. */
    public static PresentFiles of(Node node, List<Path> paths) throws InterruptedException {
        PresentFiles direct = of(node.host(), paths);
        Map<Path, String> sums = new LinkedHashMap<>(direct.sums);
        for (Map.Entry<Path, FileFacts> file : direct.facts.entrySet()) {
            if (node.adopted()
                    && file.getValue().kind() == FileFacts.Kind.LINK
                    && node.run(ShellCommand.reads("test", "-f", file.getKey())).succeeded()) {
                sums.put(file.getKey(), node.files().sha256(file.getKey()));
            }
        }
        return new PresentFiles(direct.facts, sums);
    }

    /** Whether there is a file with content at {@code path}. */
    public boolean exists(Path path) {
        return sums.containsKey(path);
    }

    /** Whether the file at {@code path} has this content. */
    public boolean has(Path path, String sha256) {
        return sha256.equals(sums.get(path));
    }

    /** Whether the file at {@code path} has this content and this access. */
    public boolean has(Path path, FileAccess access, String sha256) {
        return has(path, access) && has(path, sha256);
    }

    /** Whether the file at {@code path} has this access. */
    boolean has(Path path, FileAccess access) {
        FileFacts present = facts.get(path);
        return present != null && access.heldBy(present);
    }
}
