package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.data.MemberCopy;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.NewestChanges;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.format.salvage.OtherLoss;
import dev.quorate.format.store.StoredCluster;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files of a member, and what was found in them.
 *
 * @param name of the member, or of the copy of its data directory
 * @param directory the one that contains {@code snap}
 * @param local whether this process can open the files, which is much faster than commands on {@code host}
 */
public record SalvageSource(
        String name, Host host, boolean local, Path directory, Path logDirectory, DataDirectory data)
        implements MemberCopy {
    public static SalvageSource of(Node node, DataDirectory data) {
        return new SalvageSource(node.name(), node.host(), false, node.data(), node.logDirectory(), data);
    }

    /** The name of a copy need not be that of its member. */
    @Override
    public String member() {
        return data.database().stream()
                .flatMap(found -> found.cluster().members().stream())
                .filter(each -> each.id() == data.memberId() && each.started())
                .map(Member::name)
                .findFirst()
                .orElse(name);
    }

    @Override
    public boolean beganAlone() {
        return MemberData.beganAlone(member(), host, directory, data);
    }

    SalvageSource with(DataDirectory other) {
        return new SalvageSource(name, host, local, directory, logDirectory, other);
    }

    public Path database() {
        return DataDirectories.databaseIn(directory);
    }

    /** The file on this machine that is used in place of its database. */
    Optional<Path> rebuilt() {
        return data.part().flatMap(UsablePart::rebuilt);
    }

    /** Of its rebuilt database, or else of its own. */
    Optional<NewestChanges> newestChanges() throws InterruptedException {
        Optional<Path> rebuilt = rebuilt();
        return rebuilt.isPresent()
                ? DataDirectories.local().newestChanges(rebuilt.get())
                : reader().newestChanges(database());
    }

    /** Whether its log has the entry at which the own database of {@code other} ends, but has not led to that database. */
    boolean contradicts(SalvageSource other) throws InterruptedException {
        Optional<NewestChanges> base = other.reader().newestChanges(other.database());
        return base.isPresent()
                && data.entries().hasIndex(base.get().database().cluster().consistentIndex())
                && reader().writesAfter(base.get(), logDirectory, data.entries())
                        .isEmpty();
    }

    DataDirectories reader() {
        return local ? DataDirectories.local() : DataDirectories.on(host);
    }

    /** The index of the last entry in its own database, even if that is damaged; 0 if it is not known. */
    public long storedIndex() throws InterruptedException {
        return reader().database(database())
                .map(MemberDatabase::cluster)
                .filter(cluster -> cluster.members().stream().anyMatch(each -> each.id() == data.memberId()))
                .map(StoredCluster::consistentIndex)
                .orElse(0L);
    }

    /** What data that ends at the log entry {@code index} is known to lack; empty if these files show no later committed entry. */
    public Optional<String> lossAfter(long index) throws InterruptedException {
        // Reading the unused rest of a log takes long on a host.
        long logged = local || data.log().torn() ? reader().lastCommitted(data.log()) : data.commitIndex();
        long committed = data.startable() ? logged : Math.max(logged, storedIndex());
        return committed > index
                ? Optional.of(OtherLoss.LATER_WRITES.line(
                        ": the result ends at log index %d, but the cluster had reached at least %d"
                                .formatted(index, committed)))
                : Optional.empty();
    }
}
