package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the database of a member, and corrects its member list by the raft snapshot and the log. etcd 3.4 does not read that list, and its
 * restore leaves the former members in it, where they can survive an upgrade.
 */
record RaftMembers(DirectoryFiles files, Path snap, Path logDirectory) {

    MemberDatabase read() throws IOException, DamagedException, InterruptedException {
        try (SeekableByteChannel channel = files.open(snap.resolve("db"));
                BoltDatabase file = BoltDatabase.open(channel)) {
            return read(file);
        }
    }

    /** Raft's configuration in {@code file} can be missing or old, so it can only confirm the list. That saves reading the other files. */
    MemberDatabase read(BoltDatabase file) throws IOException, DamagedException, InterruptedException {
        var reader = new StoredClusterReader();
        MemberDatabase database = DatabaseReader.read(file, reader);
        if (reader.raftHasAllMembers()) {
            return database;
        }
        StoredCluster cluster = database.cluster();
        Optional<RaftSnapshots.Membership> snapshot = RaftSnapshots.newestMembership(files, snap);
        if (snapshot.isEmpty()
                || cluster.members().stream()
                        .map(Member::id)
                        .allMatch(snapshot.get().ids()::contains)) {
            return database;
        }
        return new MemberDatabase(
                database.revision(),
                database.storageVersion(),
                database.size(),
                cluster.withMembers(present(cluster, snapshot.get())));
    }

    /** If the log is incomplete, it may have added any entry that is not the twin of a member in the snapshot. */
    private List<Member> present(StoredCluster cluster, RaftSnapshots.Membership snapshot)
            throws IOException, InterruptedException {
        var changes = new Changes();
        LogReader log = LogReader.readFrom(files, logDirectory, snapshot.index(), changes);
        long reached = log.contents()
                .entries()
                .endAfter(snapshot.index())
                .map(LogPosition::index)
                .orElse(snapshot.index());
        boolean complete = log.log().exists() && log.log().damage().isEmpty() && reached >= cluster.consistentIndex();
        List<Member> certain = cluster.members().stream()
                .filter(member -> snapshot.ids().contains(member.id()))
                .toList();
        if (certain.isEmpty() && !log.contents().isRestored()) {
            return cluster.members(); // the database is that of another cluster
        }
        Stream<Member> stored = cluster.members().stream()
                .filter(member -> certain.contains(member)
                        || changes.added.containsKey(member.id())
                        || (!complete && !hasTwin(member, certain)));
        // A restored member gets into the database only when it first announces itself.
        Stream<Member> unannounced = changes.added.values().stream()
                .filter(member -> snapshot.ids().contains(member.id()) && !changes.removed.contains(member.id()))
                .filter(member -> certain.stream().noneMatch(known -> known.id() == member.id()));
        return Stream.concat(stored, unannounced).toList();
    }

    private static boolean hasTwin(Member member, List<Member> others) {
        return member.sharesName(others)
                || others.stream()
                        .anyMatch(other -> other.id() != member.id()
                                && !Collections.disjoint(other.peerUrls(), member.peerUrls()));
    }

    /** See {@code ConfChange} in {@code raft.proto}. A change that etcd has refused is in the log too. */
    private static final class Changes implements LogReader.Listener {

        private static final long CHANGE_OF_MEMBERS = 1;
        private static final long REMOVE = 1;
        private static final long UPDATE = 2;

        private final Map<Long, Member> added = new LinkedHashMap<>();
        private final Set<Long> removed = new HashSet<>();

        @Override
        public void take(LogFile.Entry record) throws DamagedException {
            if (record.kind() != LogFile.ENTRY || record.content().number(1) != CHANGE_OF_MEMBERS) {
                return;
            }
            StoredMessage change = StoredMessage.of(record.content().slice(4));
            if (change.number(2) == REMOVE) {
                removed.add(change.number(3));
            } else if (change.number(2) != UPDATE) {
                added.putIfAbsent(change.number(3), StoredClusterReader.member(change.slice(4)));
            }
        }
    }
}
