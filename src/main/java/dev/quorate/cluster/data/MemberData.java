package dev.quorate.cluster.data;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.ImageScript;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.RaftSnapshots;
import dev.quorate.format.store.Integrity;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the data of a member as thoroughly as a decision about its recovery needs. */
public final class MemberData {

    /** A larger database takes too long to read over SSH, unless there is a reason to doubt it. */
    private static final long ALWAYS_CHECKED = 128L << 20;

    private static final long ALWAYS_CHECKED_IF_DISTANT = 16L << 20;

    /** What the only member of a new cluster logs by itself. */
    private static final int FIRST_ENTRIES = 5;

    private MemberData() {}

    /** Empty if it has none. Of a running member only the database is checked, because etcd has read its log at the start. */
    public static Optional<DataDirectory> of(Node node) throws InterruptedException {
        return ifOnVolume(() -> read(node));
    }

    /**
     * Like {@link #of}, for a member that may have been stopped since {@code earlier} was read. If it was running then, the older files of its
     * log are skipped: etcd has read them, and the database has their entries. Any sign of damage leads to a whole examination.
     */
    public static Optional<DataDirectory> since(DataDirectory earlier, Node node) throws InterruptedException {
        // A database that is checked is compared with all files, where they are quickly read.
        boolean worthwhile = node.host().isDistant() || earlier.integrity() instanceof Integrity.NotChecked;
        if (!earlier.isUnexamined()
                || !earlier.hasAppliedOlderFiles()
                || !worthwhile
                || node.status().alive()) {
            return of(node);
        }
        return ifOnVolume(() -> {
            Optional<DataDirectory> found = node.readData().filter(data -> data.continuesCleanly(earlier));
            return found.isPresent() && LogReason.fatal(node).isEmpty() ? checked(node, found.get()) : examine(node);
        });
    }

    /** The result of {@code query} about the files of a member; empty if it has no volume, and so no files. */
    public static <T> Optional<T> ifOnVolume(Pending.Work<Optional<T>> query) throws InterruptedException {
        try {
            return query.run();
        } catch (OperatorException e) {
            if (e.failure().refusal() == Refusal.NO_VOLUME) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Optional<DataDirectory> read(Node node) throws InterruptedException {
        if (node.status().alive()) {
            Optional<DataDirectory> found = node.readData().filter(DataDirectory::startable);
            if (found.isPresent() && !lacksEntries(node, found.get())) {
                Optional<DataDirectory> damaged = failsToStart(node) ? lastingDamage(node) : Optional.empty();
                return damaged.isPresent() ? damaged : checked(node, found.get());
            }
        }
        return examine(node);
    }

    /** If its database is damaged, only an examination finds what can be saved. */
    private static Optional<DataDirectory> checked(Node node, DataDirectory running) throws InterruptedException {
        Integrity integrity = unlessUnreadable(
                () -> DataDirectories.on(node.host()).checkAsRead(running, node.dataDirectory(), largest(node)));
        return integrity instanceof Integrity.Damaged ? examine(node) : Optional.of(running.with(integrity));
    }

    /** Then its process does not show that etcd has accepted the data. */
    private static boolean failsToStart(Node node) throws InterruptedException {
        Optional<ImageScript> script = node.runtime().lifeCycle().imageScript(node);
        return script.isPresent()
                ? script.get().waitsWithoutEtcd()
                : node.services()
                        .lastExit(node.service())
                        .filter(ProcessExit::retrying)
                        .isPresent();
    }

    /** The data, if two examinations find the same damage. A file that is written meanwhile can look damaged once. */
    private static Optional<DataDirectory> lastingDamage(Node node) throws InterruptedException {
        Optional<String> damage = examine(node).flatMap(DataDirectory::damage);
        try (var _ = ReadScope.unremembered()) {
            return damage.isEmpty()
                    ? Optional.empty()
                    : examine(node).filter(data -> data.damage().equals(damage));
        }
    }

    /** The state of the database that a running member serves. */
    public static Integrity served(Node node) throws InterruptedException {
        return unlessUnreadable(() ->
                DataDirectories.on(node.host()).checkRunning(node.dataDirectory(), node.logDirectory(), largest(node)));
    }

    private static Integrity unlessUnreadable(Pending.Work<Integrity> check) throws InterruptedException {
        try {
            return check.run();
        } catch (OperatorException e) {
            return new Integrity.NotChecked("cannot be read (" + e.failure().what() + ")");
        }
    }

    private static long largest(Node node) {
        return node.host().isDistant() ? ALWAYS_CHECKED_IF_DISTANT : ALWAYS_CHECKED;
    }

    private static Optional<DataDirectory> examine(Node node) throws InterruptedException {
        Optional<DataDirectory> found = examine(node, largest(node));
        boolean unchecked = found.filter(data -> data.integrity() instanceof Integrity.NotChecked)
                .isPresent();
        return unchecked && LogReason.fatal(node).isPresent() ? examine(node, Long.MAX_VALUE) : found;
    }

    /**
     * etcd starts with a log that ends before the database, and then ignores as many entries as it lacks. The log is read again
     * because it may have been read before the database.
     */
    public static boolean lacksEntries(Node node, DataDirectory data) throws InterruptedException {
        try (var _ = ReadScope.unremembered()) {
            return data.logEndsBefore(data)
                    && node.readData()
                            .filter(later -> later.logEndsBefore(data))
                            .isPresent();
        }
    }

    /**
     * Whether the member {@code name} has begun {@code data} as a cluster of its own, which has never had another member. A removal or
     * {@code force-new-cluster} would have left a trace in the database, and a restore a raft snapshot whose index is the number of members.
     *
     * @param directory the one that contains {@code snap}
     */
    public static boolean beganAlone(String name, Host host, Path directory, DataDirectory data) {
        // A failed start leaves a database without members too, but next to the old log, or to none.
        boolean justBegun = data.lastIndex() > 0 && data.lastIndex() <= FIRST_ENTRIES;
        try {
            return data.database()
                            .map(MemberDatabase::cluster)
                            .filter(cluster -> cluster.removed() == 0
                                    && (cluster.members().size() == 1
                                            || (cluster.members().isEmpty() && justBegun))
                                    && cluster.members().stream()
                                            .allMatch(only -> only.name().equals(name)))
                            .isPresent()
                    && new RaftSnapshots(host.files().list(directory.resolve("snap"))).newestIndex(Long.MAX_VALUE) != 1;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private static Optional<DataDirectory> examine(Node node, long largest) throws InterruptedException {
        return DataDirectories.on(node.host()).examine(node.dataDirectory(), node.logDirectory(), largest);
    }
}
