package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.SnapshotCompression;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.SettingName;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs {@code snapshot save}: writes the snapshot and its manifest, compressed on request. */
record SnapshotWriter(
        SnapshotSaver saver, DiskSnapshot disks, ManifestWriter manifests, StateDirectory stateDirectory) {

    /** @param named gets the suffix of a compressed file if it lacks it */
    void save(Invocation invocation, Path named, boolean compress) throws InterruptedException {
        boolean suffixed =
                !compress || named.toString().endsWith(SnapshotCompression.SUFFIX) || Files.isDirectory(named);
        Path file = suffixed ? named : Path.of(named + SnapshotCompression.SUFFIX);
        if (invocation.dryRun()) {
            invocation.note("would save a snapshot to " + file);
            return;
        }
        if (compress) {
            saveCompressed(invocation, file);
        } else {
            write(invocation, file, saved -> invocation.print(new SavedView(file.toString(), saved)));
        }
        // Endpoints in the command may be those of a stray member, or of another cluster.
        if (saver.sessions()
                .current()
                .layers()
                .line()
                .find(SettingName.ENDPOINTS)
                .isEmpty()) {
            saver.sessions()
                    .current()
                    .cluster()
                    .ifPresent(name ->
                            new SavedElsewhere(new ClusterDirectory(stateDirectory.cluster(name))).remember(file));
        }
    }

    /** @param written runs before the manifest, for which the cluster is asked again. A copy from a disk gets no manifest */
    private Saved write(Invocation invocation, Path file, Consumer<Saved> written) throws InterruptedException {
        Saved saved;
        boolean fromDisk = false;
        try {
            saved = saver.save(file, invocation::note, invocation::note);
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.NO_LEADER) {
                throw e;
            }
            saved = disks.save(file, copy -> makeRoom(invocation, file, copy.file()), invocation::note)
                    .orElseThrow(() -> e);
            fromDisk = true;
        }
        written.accept(saved);
        if (!fromDisk) {
            manifests.write(file, saved, invocation::note);
        }
        return saved;
    }

    private void saveCompressed(Invocation invocation, Path file) throws InterruptedException {
        PartFile.beside(file).close(); // Fails before the download if the file cannot be written.
        try (WorkDirectory work = WorkDirectory.in(stateDirectory)) {
            Path plain = work.path().resolve("snapshot.db");
            Saved saved = write(invocation, plain, _ -> {});
            makeRoom(invocation, file, plain);
            SnapshotCompression.compress(plain, file, invocation::note);
            invocation.print(new SavedView(file.toString(), saved));
        }
    }

    private void makeRoom(Invocation invocation, Path file, Path newer) {
        new SnapshotReplacement(stateDirectory).makeRoom(file, newer, invocation::note);
    }

    /** Prints the same lines in every format, as etcdctl does. */
    private record SavedView(String file, Saved saved) implements View {

        @Override
        public boolean sameInEveryFormat() {
            return true;
        }

        @Override
        public Tree tree() {
            return Tree.fields()
                    .put("file", file)
                    .put("endpoint", saved.endpoint().text())
                    .put("size", saved.size())
                    .put("sha256", saved.sha256())
                    .build();
        }

        @Override
        public Table table() {
            return new Table(
                    List.of("file", "endpoint", "size", "SHA-256"),
                    List.of(new Cells()
                            .text(file)
                            .text(saved.endpoint().text())
                            .number(saved.size())
                            .text(saved.sha256())));
        }

        @Override
        public void lines(LineSink out) {
            if (out.decodes()) {
                out.line("Snapshot saved at %s (%s of data)", file, ByteSize.text(saved.size()));
                return;
            }
            out.line("Snapshot saved at " + file);
            if (!saved.storageVersion().isEmpty() && out.compat() != Compat.V3_5) {
                out.line("Server version " + saved.storageVersion());
            }
        }
    }
}
