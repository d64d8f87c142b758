package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.PastKeys;
import dev.quorate.backup.history.SnapshotPast;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.PointInTime;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads what {@code kube restore} writes: from a revision, a time, a snapshot, or from before the deletion. */
record ObjectSources(
        EtcdClient client, KubeRegistry now, ClusterPast past, WantedObject wanted, Consumer<String> notes) {
    /** Each is read whole. */
    private static final int SNAPSHOTS_READ = 10;

    private static final int SNAPSHOTS_NAMED = 3;

    ObjectRestore atRevision(long revision, boolean overwrite) {
        try {
            return from(now.atRevision(revision), "--rev " + revision, overwrite);
        } catch (OperatorException e) {
            throw explained(e, "revision " + revision + " has been compacted");
        }
    }

    /** @param word a snapshot, a directory of them, or the place of a continuous backup */
    ObjectRestore inSnapshot(String word, Optional<PointInTime> time, Optional<Long> revision, boolean overwrite)
            throws InterruptedException {
        try (SnapshotPast snapshot = past.inSnapshots().of(word, time, revision, notes)) {
            return from(snapshot, overwrite);
        }
    }

    ObjectRestore atTime(PointInTime time, boolean overwrite) throws InterruptedException {
        try (PastKeys keys = past.at(time, client, KeyRange.prefix(Bytes.of(now.prefix())), notes)) {
            return keys instanceof SnapshotPast snapshot
                    ? from(snapshot, overwrite)
                    : atRevision(keys.revision(), overwrite);
        }
    }

    private ObjectRestore from(SnapshotPast snapshot, boolean overwrite) {
        snapshot.file().requireUnchanged();
        String flags = "--snapshot " + Quoting.of(snapshot.name())
                + (snapshot.revision() == 0 ? "" : " --rev " + snapshot.revision());
        try (SnapshotRanges objects = new SnapshotRanges(snapshot, now.prefix())) {
            return from(objects.registry(), flags, overwrite);
        }
    }

    ObjectRestore beforeDeletion(boolean overwrite) throws InterruptedException {
        long revision = lastIntact().orElseThrow(this::noDeletion);
        if (wanted.isNamespace()
                && wanted.in(now.atRevision(revision))
                        .filter(namespace -> namespace.value() instanceof KubeObject)
                        .isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_FEATURE,
                    wanted.title() + " is encrypted, so Quorate cannot determine when its deletion began",
                    "specify an earlier revision with --rev; to list the versions, run kv history %s"
                            .formatted(Quoting.of(now.prefix() + StoredObject.namespacePath(wanted.name()))));
        }
        return atRevision(revision, overwrite);
    }

    private Optional<Long> lastIntact() throws InterruptedException {
        DeletionSearch search = new DeletionSearch(client, now, wanted);
        try {
            Optional<Long> near = search.lastIntact(DeletionSearch.NEAR);
            return near.isPresent() ? near : search.lastIntact(DeletionSearch.FAR);
        } catch (OperatorException e) {
            throw explained(e, "the revision before the deletion of " + wanted.title() + " has been compacted");
        }
    }

    private OperatorException noDeletion() {
        if (wanted.in(now).isPresent()) {
            return OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    wanted.title() + " exists and was not deleted recently",
                    "specify the source of the restore with --rev REVISION or --snapshot FILE");
        }
        return OperatorException.of(
                ExitCode.MISSING,
                "the recent history contains no deletion of %s; Kubernetes compacts the history every 5 minutes"
                        .formatted(wanted.title()),
                useSnapshot());
    }

    private ObjectRestore from(KubeRegistry source, String flag, boolean overwrite) {
        Optional<StoredObject> root = wanted.in(source);
        if (root.isEmpty() || root.get().isTerminating()) {
            throw OperatorException.of(
                    ExitCode.MISSING,
                    "%s %s with %s"
                            .formatted(wanted.title(), root.isEmpty() ? "was not found" : "is being deleted", flag),
                    "specify an earlier source, or omit the source to use the revision before the deletion:"
                            + " kube restore " + wanted.words());
        }
        return ObjectRestore.of(root.get(), source, now, flag, overwrite);
    }

    private OperatorException explained(OperatorException failure, String compacted) {
        return failure.failure().refusal() == Refusal.COMPACTED
                ? OperatorException.of(ExitCode.ERROR, compacted, useSnapshot())
                : failure;
    }

    private String useSnapshot() {
        if (past.backups().known().all().isEmpty()) {
            return snapshotsThatHaveIt();
        }
        return "restore from the continuous backup: kube restore %s --at TIME; or: %s"
                .formatted(wanted.words(), snapshotsThatHaveIt());
    }

    private SnapshotDirectory directory() {
        return past.backups().locations().directoryPath();
    }

    private String snapshotsThatHaveIt() {
        List<String> all = directory().names();
        List<String> having = all.stream()
                .limit(SNAPSHOTS_READ)
                .filter(this::hasIt)
                .limit(SNAPSHOTS_NAMED)
                .map(Quoting::of)
                .toList();
        String line = "kube restore " + wanted.words() + " --snapshot ";
        if (having.isEmpty()) {
            return "%s; specify a snapshot that contains it: %sFILE"
                    .formatted(
                            all.isEmpty()
                                    ? "the snapshot directory of this cluster is empty"
                                    : "the newest snapshots on this machine do not contain it",
                            line);
        }
        return "restore from a snapshot that contains it: " + line + having.getFirst()
                + (having.size() == 1
                        ? ""
                        : "; older snapshots: " + String.join(", ", having.subList(1, having.size())));
    }

    /** A snapshot that cannot be read does not have it. */
    private boolean hasIt(String name) {
        try (OpenedSnapshot snapshot = directory().open(name);
                SnapshotRanges objects =
                        new SnapshotRanges(new SnapshotPast(name, snapshot.file(), 0, () -> {}), now.prefix())) {
            return wanted.in(objects.registry())
                    .filter(found -> !found.isTerminating())
                    .isPresent();
        } catch (OperatorException e) {
            return false;
        }
    }
}
