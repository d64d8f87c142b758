package dev.quorate.change.recovery.clients;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.datadir.HostFileChannel;
import java.io.IOException;
import java.util.Optional;

/** Reads all keys in the database of a member, if that does not delay a recovery much. */
final class HostDatabase {

    private static final long MAX_SIZE = 64 << 20;
    private static final long MAX_DISTANT_SIZE = 4 << 20;

    @FunctionalInterface
    interface Reader<T> {
        T read(BoltDatabase database) throws IOException, DamagedException;
    }

    private HostDatabase() {}

    /** Empty if the database is too large, missing or damaged. A member that writes meanwhile can make it look damaged. */
    static <T> Optional<T> read(Node node, Reader<T> reader) throws InterruptedException {
        try (HostFileChannel file = HostFileChannel.open(node.host(), node.database());
                BoltDatabase database = BoltDatabase.open(file)) {
            if (database.size() > (node.host().isDistant() ? MAX_DISTANT_SIZE : MAX_SIZE)) {
                return Optional.empty();
            }
            HostFileChannel.readAhead(node.host(), node.database(), database.size());
            return Optional.of(reader.read(database));
        } catch (IOException | DamagedException | OperatorException _) {
            if (Thread.interrupted()) {
                throw new InterruptedException("interrupted while reading the database of " + node.name());
            }
            return Optional.empty();
        }
    }
}
