package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the directories of a member, each with its owner and mode. */
public final class PrepareDirectories extends InformedStep<Map<Path, FileFacts>> {

    private final Host host;
    private final List<NodeDirectory> directories;
    private volatile boolean exposed;

    public PrepareDirectories(Host host, List<NodeDirectory> directories) {
        this.host = host;
        this.directories = List.copyOf(directories);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("prepare directories", host.name());
    }

    @Override
    protected Map<Path, FileFacts> find() throws InterruptedException {
        Map<Path, FileFacts> found = new LinkedHashMap<>(
                host.files().stats(directories.stream().map(NodeDirectory::path).toList()));
        List<Path> links = found.keySet().stream()
                .filter(path -> isLink(found.get(path)))
                .map(PrepareDirectories::followed)
                .toList();
        found.putAll(host.files().stats(links));
        return found;
    }

    private static boolean isLink(@Nullable FileFacts facts) {
        return facts != null && facts.kind() == FileFacts.Kind.LINK;
    }

    /** A name of the directory that {@code link} leads to. */
    private static Path followed(Path link) {
        return link.resolve(".");
    }

    /** The path by which {@code directory} is inspected and changed. A link that leads nowhere stays a link. */
    private static Path pathOf(NodeDirectory directory, Map<Path, FileFacts> present) {
        Path target = followed(directory.path());
        return present.containsKey(target) ? target : directory.path();
    }

    @Override
    protected StepState judge(Map<Path, FileFacts> present) {
        List<String> changes = new ArrayList<>();
        boolean open = false;
        for (NodeDirectory directory : directories) {
            Optional<FileFacts> facts = Optional.ofNullable(present.get(pathOf(directory, present)));
            if (isLink(facts.orElse(null))) {
                return StepState.blocked(
                        directory.path() + " is a symbolic link that does not point to a directory",
                        "mount the disk that the link points to, or correct the link");
            }
            if (facts.isPresent() && !facts.get().isDirectory()) {
                return StepState.blocked(directory.path() + " is not a directory", "move the file away");
            }
            if (!isFine(directory, facts)) {
                FileFacts found = present.get(pathOf(directory, present));
                open |= AccessDifference.exposed(found, directory.access());
                changes.add(directory.path() + " " + AccessDifference.of(found, directory.access()));
            }
        }
        exposed = open;
        return changes.isEmpty()
                ? StepState.done()
                : StepState.needed("directories are missing or have the wrong owner or permissions", changes);
    }

    @Override
    public boolean exposesSecrets() {
        return exposed;
    }

    private static boolean isFine(NodeDirectory directory, Optional<FileFacts> facts) {
        return facts.filter(directory::accepts).isPresent();
    }

    @Override
    protected void change(Map<Path, FileFacts> present) throws InterruptedException {
        Map<Path, FileAccess> wanting = new LinkedHashMap<>();
        for (NodeDirectory directory : directories) {
            if (!isFine(directory, Optional.ofNullable(present.get(pathOf(directory, present))))) {
                wanting.put(pathOf(directory, present), directory.access());
            }
        }
        host.files().makeDirectories(wanting);
    }
}
