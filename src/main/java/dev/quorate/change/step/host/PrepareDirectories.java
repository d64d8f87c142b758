package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.change.node.NodeDirectory;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    public String title() {
        return "prepare directories";
    }

    @Override
    public String target() {
        return host.name();
    }

    @Override
    protected Map<Path, FileFacts> find() throws InterruptedException {
        return host.files().stats(directories.stream().map(NodeDirectory::path).toList());
    }

    @Override
    protected StepState judge(Map<Path, FileFacts> present) {
        List<String> changes = new ArrayList<>();
        boolean open = false;
        for (NodeDirectory directory : directories) {
            Optional<FileFacts> facts = Optional.ofNullable(present.get(directory.path()));
            if (facts.isPresent() && !facts.get().isDirectory()) {
                return StepState.blocked(directory.path() + " is not a directory", "move it away");
            }
            if (!isFine(directory, facts)) {
                FileFacts found = present.get(directory.path());
                open |= AccessDifference.exposed(found, directory.access());
                changes.add(directory.path() + " " + AccessDifference.of(found, directory.access()));
            }
        }
        exposed = open;
        return changes.isEmpty()
                ? StepState.done()
                : StepState.needed("directories are missing or have another access", changes);
    }

    @Override
    public boolean exposesSecrets() {
        return exposed;
    }

    private static boolean isFine(NodeDirectory directory, Optional<FileFacts> facts) {
        return facts.isPresent() && (directory.shared() || directory.access().heldBy(facts.get()));
    }

    @Override
    protected void change(Map<Path, FileFacts> present) throws InterruptedException {
        Map<Path, FileAccess> wanting = new LinkedHashMap<>();
        for (NodeDirectory directory : directories) {
            if (!isFine(directory, Optional.ofNullable(present.get(directory.path())))) {
                wanting.put(directory.path(), directory.access());
            }
        }
        host.files().makeDirectories(wanting);
    }
}
