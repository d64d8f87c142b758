package dev.quorate.diagnosis.evidence;

import dev.quorate.cluster.node.LogReason;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.RaftSnapshots;
import java.util.Optional;

/** Reads the data of a member as thoroughly as a decision about its recovery needs. */
public final class MemberData {

    /** A larger database takes too long to read over SSH, unless there is a reason to doubt it. */
    private static final long ALWAYS_CHECKED = 128L << 20;

    private MemberData() {}

    /** Empty if it has none. The files of a running member change, and etcd has checked most of them at its start. */
    public static Optional<DataDirectory> of(Node node) throws InterruptedException {
        if (node.status().alive()) {
            Optional<DataDirectory> found = node.readData().filter(DataDirectory::startable);
            if (found.isPresent() && !lacksEntries(node, found.get())) {
                return found;
            }
        }
        Optional<DataDirectory> found = examine(node, ALWAYS_CHECKED);
        boolean unchecked = found.filter(DataDirectory::startable)
                .flatMap(DataDirectory::database)
                .filter(database -> database.size() > ALWAYS_CHECKED)
                .isPresent();
        return unchecked && LogReason.fatal(node).isPresent() ? examine(node, Long.MAX_VALUE) : found;
    }

    /**
     * etcd starts with a log that ends before the database, and then ignores as many entries as it lacks. The log is read again
     * because it was read before the database.
     */
    private static boolean lacksEntries(Node node, DataDirectory data) throws InterruptedException {
        return data.logEndsBefore(data)
                && node.readData().filter(later -> later.logEndsBefore(data)).isPresent();
    }

    /**
     * Whether {@code node} can start alone, and its {@code data} has never had another member. A removal or {@code force-new-cluster} would have
     * left a trace in the database, and a restore a raft snapshot whose index is the number of members.
     */
    public static boolean beganAlone(Node node, DataDirectory data) throws InterruptedException {
        return node.runtime().guardDefinition(node).isPresent()
                && data.database()
                        .map(MemberDatabase::cluster)
                        .filter(cluster -> cluster.members().size() <= 1 && cluster.removed() == 0)
                        .isPresent()
                && new RaftSnapshots(node.host().files().list(node.data().resolve("snap"))).newestIndex(Long.MAX_VALUE)
                        != 1;
    }

    private static Optional<DataDirectory> examine(Node node, long largest) throws InterruptedException {
        return DataDirectories.on(node.host()).examine(node.dataDirectory(), node.logDirectory(), largest);
    }
}
