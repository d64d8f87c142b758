package dev.quorate.diagnosis.collect;

import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.concurrent.Lazy;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.session.StateDirectory;

/** A copy of the hosts' record that lasts for one diagnosis, for a machine that has none, or an outdated one. */
public final class TemporaryCopy implements AutoCloseable {

    private final Lazy<WorkDirectory> directory;

    public TemporaryCopy(StateDirectory stateDirectory) {
        this.directory = new Lazy<>(() -> WorkDirectory.in(stateDirectory));
    }

    /** The cluster that {@code file} describes, with the journal of {@code record}. */
    public KnownCluster of(SharedRecord record, PortableFile file) {
        var copy = new ClusterDirectory(
                directory.get().path().resolve(file.document().spec().name()));
        KnownCluster cluster = KnownCluster.of(ClusterDocument.parse(copy.file(), file.text()), copy);
        new LocalCopy(cluster).update(record, file);
        return cluster.reread();
    }

    @Override
    public void close() {
        directory.ifMade(WorkDirectory::close);
    }
}
