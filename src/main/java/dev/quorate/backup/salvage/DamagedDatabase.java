package dev.quorate.backup.salvage;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.snapshot.HostDownload;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.TextTransfer;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.salvage.DatabaseSalvage;
import dev.quorate.format.salvage.RebuiltDatabase;
import dev.quorate.format.salvage.ScannedFile;
import dev.quorate.format.salvage.WriteLog;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.store.Integrity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The damaged database of one member with its write-ahead log, read once and open for a {@link DatabaseSalvage}. */
final class DamagedDatabase implements AutoCloseable {
    /** Each may have to be downloaded, and its entries stay in memory. */
    private static final int MAX_SNAPSHOTS = 2;

    private final SalvageSource member;
    private final SalvageSource owner;
    private final Host here;
    private final Path work;
    private final List<FileChannel> open = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final SalvageMemory memory = new SalvageMemory(Runtime.getRuntime().maxMemory());
    private @Nullable DatabaseSalvage salvage;

    /** The log of {@code member}, and the database of {@code owner}, which may be another member. */
    record MemberFiles(SalvageSource member, SalvageSource owner) {}

    @FunctionalInterface
    private interface Reading<T> {
        T run() throws IOException, DamagedException, InterruptedException;
    }

    /**
     * @param here this machine; the files of any other host are downloaded
     * @param work an existing directory on it, for temporary files
     */
    DamagedDatabase(MemberFiles files, Host here, Path work) {
        this.here = here;
        this.member = files.member();
        this.owner = files.owner();
        this.work = work;
    }

    MemberFiles files() {
        return new MemberFiles(member, owner);
    }

    /** The member with its database as it was after a commit that the log continues; empty if none is certain. */
    Optional<SalvageSource> rebuildExactly() throws InterruptedException {
        Optional<RebuiltDatabase> exact = reading(() -> salvage().exact());
        if (exact.isEmpty()) {
            return Optional.empty();
        }
        SalvageSource rebuilt = written(member, exact.get(), work);
        Path file = rebuilt.rebuilt().orElseThrow();
        return reading(() -> isSound(file)) ? Optional.of(rebuilt) : Optional.empty();
    }

    /** It must not have the fault for which the original was rejected. */
    private boolean isSound(Path file) throws IOException, DamagedException, InterruptedException {
        try (BoltDatabase database = BoltDatabase.open(file)) {
            return member.reader().check(database, member.logDirectory()) instanceof Integrity.Sound;
        }
    }

    /** The file carries the loss of {@code database}, if that has one. */
    static void write(RebuiltDatabase database, Path file) {
        try {
            database.write(file);
            if (database.loss().isPresent()) {
                LossList.append(new SalvageReport(database.loss().get(), database.keys()), file);
            }
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    /** Writes {@code database} into {@code directory}, and returns {@code member} with it. */
    static SalvageSource written(SalvageSource member, RebuiltDatabase database, Path directory)
            throws InterruptedException {
        Path file = directory.resolve("rebuilt-" + UUID.randomUUID() + ".db");
        write(database, file);
        MemberDatabase rebuilt = DataDirectories.local()
                .database(file)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "the database that was rebuilt for %s cannot be read".formatted(member.name()),
                        "use the data of another member, or a snapshot"));
        return member.with(
                member.data().withRebuilt(rebuilt, file, database.loss().isPresent()));
    }

    /** As much as its files and {@code others} can give; empty if that is no key. */
    Optional<InexactData> partial(CombinedData others) throws InterruptedException {
        return reading(() -> {
            List<String> sources = new ArrayList<>();
            List<SnapshotManifest> manifests = new ArrayList<>();
            if (!owner.name().equals(member.name())) {
                sources.add("the database of " + owner.name());
            }
            long id = member.data().memberId();
            for (SalvageSource other : others.members()) {
                if (!other.name().equals(owner.name())
                        && other.data().clusterId() == member.data().clusterId()
                        && addsMember(other, id)) {
                    sources.add("the database of " + other.name());
                }
            }
            for (SnapshotLocations.Found snapshot : others
                    .snapshots()
                    .newestFirst(member.data().clusterId())
                    .stream()
                    .limit(MAX_SNAPSHOTS)
                    .toList()) {
                if (addsSnapshot(others.snapshots(), snapshot.location(), id)) {
                    sources.add("the snapshot " + snapshot.snapshot().name());
                    snapshot.snapshot().manifest().ifPresent(manifests::add);
                }
            }
            List<String> later =
                    member.lossAfter(salvage().lastIndex()).stream().toList();
            return salvage()
                    .partial(member.reader().endsCleanly(member.data().log()))
                    .map(database -> new InexactData(
                            member,
                            database.noting(LossTimes.of(database, manifests).stream()
                                            .toList())
                                    .noting(later)
                                    .noting(skipped),
                            sources));
        });
    }

    private boolean addsMember(SalvageSource other, long memberId)
            throws IOException, DamagedException, InterruptedException {
        return adds("the database of " + other.name(), () -> databaseOf(other), memberId);
    }

    /** The file stays readable through its channel after a temporary copy is deleted. */
    private boolean addsSnapshot(BaseSnapshots snapshots, String location, long memberId)
            throws IOException, DamagedException, InterruptedException {
        Reading<FileChannel> file = () -> {
            try (OpenedSnapshot opened = snapshots.open(location)) {
                return kept(FileChannel.open(opened.file().path()));
            }
        };
        return adds("the snapshot " + location, file, memberId);
    }

    /** The salvage does not depend on another file, so one that cannot be used is skipped. */
    private boolean adds(String name, Reading<FileChannel> file, long memberId)
            throws IOException, DamagedException, InterruptedException {
        DatabaseSalvage own = salvage();
        String reason = "it may be from another cluster";
        try {
            FileChannel other = file.run();
            if (other.size() == 0) {
                return false;
            }
            if (!memory.reserve(other)) {
                reason = "there is not enough memory for its entries";
            } else if (own.add(other, memberId)) {
                return true;
            }
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            reason = SnapshotFaults.reason(e);
        } catch (DamagedException e) {
            reason = "it " + e.what();
        } catch (OperatorException e) {
            reason = e.failure().what();
        }
        skipped.add("warning: %s was skipped: %s".formatted(name, reason));
        return false;
    }

    private DatabaseSalvage salvage() throws IOException, DamagedException, InterruptedException {
        if (salvage == null) {
            DataDirectory data = member.data();
            FileChannel file = databaseOf(owner);
            memory.require(owner.name(), file, data.entries().count());
            var log = new WriteLog(temporary(), data.entries());
            try (Pending<Boolean> whole = Pending.of(true, () -> {
                member.reader().requests(member.logDirectory(), data.entries(), log::add);
                return data.log().exists() && data.log().damage().isEmpty() && log.lastIndex() == data.lastIndex();
            })) {
                salvage = new DatabaseSalvage(new ScannedFile(file), log, whole.get());
            }
        }
        return salvage;
    }

    /** One that is missing is empty. */
    private FileChannel databaseOf(SalvageSource source) throws IOException, InterruptedException {
        Optional<Path> rebuilt = source.rebuilt();
        if (rebuilt.isPresent()) {
            return kept(FileChannel.open(rebuilt.get()));
        }
        Optional<FileFacts> facts = source.host().files().stat(source.database());
        if (facts.isEmpty()) {
            return temporary();
        }
        FileChannel file = source.host().equals(here)
                ? kept(FileChannel.open(source.database()))
                : HostDownload.copyDamaged(
                        source.host(), source.database(), facts.get().size(), temporary());
        if (!TextTransfer.hasChanged(file)) {
            return file;
        }
        FileChannel original = temporary();
        TextTransfer.undo(file, temporary(), original);
        return original;
    }

    private FileChannel temporary() throws IOException {
        return kept(FileChannel.open(
                Files.createTempFile(work, "salvage", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE));
    }

    private FileChannel kept(FileChannel channel) {
        open.add(channel);
        return channel;
    }

    private <T> T reading(Reading<T> reading) throws InterruptedException {
        try {
            return reading.run();
        } catch (ClosedByInterruptException e) {
            throw new Interruption(new InterruptedException(e.toString()));
        } catch (IOException e) {
            throw SnapshotFaults.unreadable(member.database(), e);
        } catch (UncheckedIOException e) {
            throw SnapshotFaults.unreadable(member.database(), Objects.requireNonNull(e.getCause()));
        } catch (DamagedException e) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the database of %s cannot be salvaged, because it %s".formatted(member.name(), e.what()),
                    "use the data of another member, or a snapshot");
        }
    }

    @Override
    public void close() {
        for (FileChannel channel : open) {
            try {
                channel.close();
            } catch (IOException _) { // nothing was written that is still needed
            }
        }
    }
}
