package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.SnapshotCompression;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs {@code snapshot save}: writes the snapshot and its manifest, compressed on request. */
record SnapshotWriter(SnapshotSaver saver, ManifestWriter manifests, StateDirectory home) {

    /** @param named gets the suffix of a compressed file if it lacks it */
    void save(Invocation line, Path named, boolean compress) throws InterruptedException {
        boolean suffixed =
                !compress || named.toString().endsWith(SnapshotCompression.SUFFIX) || Files.isDirectory(named);
        Path file = suffixed ? named : Path.of(named + SnapshotCompression.SUFFIX);
        if (line.dryRun()) {
            line.note("would save a snapshot to " + file);
        } else if (compress) {
            saveCompressed(line, file);
        } else {
            Saved saved = saver.save(file, line::note, line::note);
            line.print(new SavedView(file.toString(), saved));
            manifests.write(file, saved, line::note);
        }
    }

    private void saveCompressed(Invocation line, Path file) throws InterruptedException {
        PartFile.beside(file).close(); // Fails before the download if the file cannot be written.
        try (WorkDirectory work = WorkDirectory.in(home)) {
            Path plain = work.path().resolve("snapshot.db");
            Saved saved = saver.save(plain, line::note, line::note);
            manifests.write(plain, saved, line::note);
            SnapshotCompression.compress(plain, file);
            line.print(new SavedView(file.toString(), saved));
        }
    }
}
