package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files of a backup service on a host.
 *
 * @param directory the private one that most are in
 * @param logins files with secrets, which are deleted unless they are wanted
 */
record ServiceFiles(HostFiles host, Path directory, List<RenderedFile> wanted, List<Path> logins) {

    /** @param shown the only file whose lines are shown, because others contain secrets */
    StepState state(Path shown) throws InterruptedException {
        List<Change> changes = new ArrayList<>();
        for (RenderedFile file : wanted) {
            Optional<PresentFile> present = host.present(file.path());
            String text = present.map(PresentFile::text).orElse("");
            if (present.isEmpty()
                    || !text.equals(file.content())
                    || !file.access().heldBy(present.get().facts())) {
                changes.add(Change.of("write " + file.path()));
            }
            if (present.isPresent() && file.path().equals(shown)) {
                changes.addAll(TextDifference.of(text, file.content()));
            }
        }
        unusedLogins().forEach(path -> changes.add(Change.of("delete " + path)));
        return changes.isEmpty() ? StepState.done() : StepState.needed("files are missing or different", changes);
    }

    void write() throws InterruptedException {
        host.makeDirectory(directory, FileAccess.PRIVATE_DIRECTORY);
        host.writeAll(wanted.stream()
                .map(file -> new NewFile(file.path(), file.bytes(), file.access()))
                .toList());
        for (Path login : unusedLogins()) {
            host.delete(login);
        }
    }

    private List<Path> unusedLogins() throws InterruptedException {
        List<Path> unused = new ArrayList<>(host.stats(logins).keySet());
        wanted.forEach(file -> unused.remove(file.path()));
        return unused;
    }
}
