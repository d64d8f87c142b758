package dev.quorate.cluster.shared;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.records.ForeignRenewal;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.PortableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The directory of a cluster on this machine, as a copy of the record on its hosts. */
public record LocalCopy(KnownCluster cluster) {

    /** The version of the record that {@code directory} was last equal to; empty if there is none, or if it is damaged. */
    public static Optional<SharedRecord> baseOf(ClusterDirectory directory) {
        return read(directory.sharedBase()).flatMap(SharedRecordText::parse).map(EarlierRecord::withoutDraft);
    }

    private ClusterDirectory directory() {
        return cluster.clusterDirectory();
    }

    /** The base, which is one of {@code onHosts} if this machine was stopped right after it had written that. */
    public Optional<SharedRecord> base(Collection<SharedRecord> onHosts) {
        return read(pending())
                .flatMap(SharedRecordText::parse)
                .map(EarlierRecord::withoutDraft)
                .filter(sent -> onHosts.stream().anyMatch(copy -> copy.includes(sent)))
                .or(() -> baseOf(directory()));
    }

    private Path pending() {
        return directory().path(StateFile.SHARED_PENDING);
    }

    /** Notes that {@code record} is about to be sent to the hosts. */
    public void announce(SharedRecord record) {
        write(pending(), SharedRecordText.of(record));
    }

    public void setBase(SharedRecord record) {
        write(directory().sharedBase(), SharedRecordText.of(record));
        delete(pending());
    }

    /** For a cluster that was removed, so that the next one with its name begins a record of its own. */
    public void forget() {
        directory().files(StateFile.Deletion.WITH_HISTORY).forEach(LocalCopy::delete);
    }

    /** Deletes what {@code cluster down} has deleted on the machine that ran it. */
    public void forgetCluster() {
        directory().files(StateFile.Deletion.WITH_CLUSTER).forEach(LocalCopy::delete);
        forget();
    }

    /** The saved cluster file, or else the one that the command was given. */
    public PortableFile savedFile() {
        return validFile(directory().file())
                .or(this::externalFile)
                .orElseGet(() -> new PortableFile(cluster.document().text()));
    }

    /** The file that the members run, or that an unfinished change is giving them. This is what colleagues get, and never a draft. */
    private PortableFile fileInForce() {
        if (cluster.isNew() || !canHaveDraft(cluster.spec())) {
            return savedFile();
        }
        return AppliedSettings.read(directory())
                .inForce()
                .map(file -> new PortableFile(file.text()))
                .orElseGet(this::savedFile);
    }

    /** A file that Quorate cannot apply only describes its cluster. */
    static boolean canHaveDraft(ClusterSpec cluster) {
        return MemberOwner.of(cluster).allows(OwnerTask.CONFIGURE);
    }

    /** The file of {@code --file}, without what the command has changed in memory; empty if the saved file is used. */
    public Optional<PortableFile> externalFile() {
        Path given = cluster.document().file().toAbsolutePath().normalize();
        return given.equals(directory().file().toAbsolutePath().normalize()) ? Optional.empty() : validFile(given);
    }

    private static Optional<PortableFile> validFile(Path file) {
        return Optional.of(file)
                .filter(Files::isRegularFile)
                .map(ClusterFile::read)
                .filter(document -> document.faults().isEmpty())
                .map(document -> new PortableFile(document.text()));
    }

    /** The files as they are here, still with what must stay on this machine. */
    public SharedFiles files() {
        Map<String, String> texts = new TreeMap<>();
        journalFiles().forEach(name -> read(path(name)).ifPresent(text -> texts.put(name, text)));
        texts.put(ClusterFile.NAME, fileInForce().text());
        texts.put(StateFile.OPERATIONS.fileName(), OperationJournal.text(new OperationJournal(directory()).read()));
        UnfinishedOperations.rotationStep(directory())
                .ifPresent(step -> texts.put(StateFile.ROTATION.fileName(), step + "\n"));
        return new SharedFiles(texts);
    }

    /** Whether the files differ from the base. False if this machine has never seen a record. */
    public boolean hasUnsharedChanges() {
        return !cluster.isNew()
                && baseOf(directory())
                        .filter(base -> differsFrom(base)
                                && (base.files().clusterFile().isPresent()
                                        || base.files().hasRecovery()))
                        .isPresent();
    }

    /** Whether {@code record} has other files than this machine would share. */
    public boolean differsFrom(SharedRecord record) {
        return !files().forHosts(cluster.spec(), record.name()).isSameAs(record.files());
    }

    private Path path(String name) {
        return directory().journal().resolve(name);
    }

    private List<String> journalFiles() {
        return Stream.of(StateFile.values())
                .flatMap(kind -> kind.namesIn(directory().journal()).stream())
                .filter(name -> SharedFiles.isShared(name, cluster.spec()))
                .toList();
    }

    /**
     * Makes the directory a copy of {@code record}, with {@code file} as its cluster file. The base is written last, so that an interrupted
     * update is repeated.
     */
    public void update(SharedRecord record, PortableFile file) {
        if (!Files.exists(directory().file())
                || !(directory().isScratch() || savedFile().equals(file))) {
            ClusterFile.write(directory().file(), file.text(), true);
        }
        updateJournal(record, file, _ -> false);
    }

    /** Like {@link #update}, but the cluster file stays as it is, as a draft. */
    void updateExceptFile(SharedRecord record) {
        updateJournal(record, savedFile(), _ -> false);
    }

    /** For a cluster file that was just derived from the hosts. It stays as it is, with what is known about its origin. */
    void updateAfterAdoption(SharedRecord record) {
        boolean exists = !cluster.isNew();
        Predicate<StateFile> kept = kind -> exists
                && kind.trait() == StateFile.Trait.DESCRIBES_FILE
                && !(kind == StateFile.JOINED && record.files().hasUnfinishedOperation());
        updateJournal(
                record, savedFile(), name -> StateFile.named(name).filter(kept).isPresent());
    }

    private void updateJournal(SharedRecord record, PortableFile file, Predicate<String> kept) {
        if (SharedFiles.areOnlyOfRecoveries(cluster.spec())
                && !record.files().hasRecovery()
                && !Files.exists(directory().recovery())) {
            setBase(record); // the chart may have been scaled since
            return;
        }
        // A draft may have the SSH host of another machine, or a secret option that no member has.
        PortableFile local = file.shared().equals(record.files().settings()) ? file : fileInForce();
        Map<String, String> texts = journalOf(record, local);
        Optional<String> inForce = Optional.ofNullable(texts.remove(ClusterFile.NAME));
        dropCheckOfOtherTimers(record);
        new ForeignRenewal(directory()).noteIn(texts.getOrDefault(StateFile.OPERATIONS.fileName(), ""));
        if (RevisionRecord.of(directory()).isEmpty()) {
            RevisionRecord.write(directory(), 0);
        }
        journalFiles().stream()
                .filter(kept.or(texts::containsKey).negate())
                .map(this::path)
                .forEach(LocalCopy::delete);
        texts.keySet().removeIf(kept);
        texts.forEach((name, text) -> write(path(name), text));
        delete(directory().unfinished());
        Optional.ofNullable(texts.get(StateFile.APPLIED.fileName()))
                .ifPresent(applied ->
                        new AppliedJournal(directory()).setTarget(inForce.filter(text -> !text.equals(applied))));
        setBase(record);
    }

    private void dropCheckOfOtherTimers(SharedRecord record) {
        String own = SharedBackups.services(read(directory().backupServices()).orElse(""));
        if (!SharedFiles.areOnlyOfRecoveries(cluster.spec())
                && !own.equals(record.files().text(StateFile.BACKUP_SERVICES).orElse(""))) {
            delete(directory().schedule());
        }
    }

    private Map<String, String> journalOf(SharedRecord record, PortableFile file) {
        SharedFiles theirs = record.files()
                .renamed(record.name(), cluster.name())
                .map((name, text) -> SharedFiles.isClusterFile(name)
                        ? file.with(new PortableFile(text).shared()).text()
                        : text);
        Map<String, String> texts = new TreeMap<>(theirs.texts());
        if (!SharedFiles.areOnlyOfRecoveries(cluster.spec())) {
            read(directory().backups())
                    .ifPresent(own -> texts.merge(
                            StateFile.BACKUPS.fileName(),
                            localDestinations(own),
                            (shared, local) ->
                                    SharedFiles.lines((shared + local).lines().distinct())));
            read(directory().backupServices())
                    .ifPresent(own -> texts.put(
                            StateFile.BACKUP_SERVICES.fileName(),
                            SharedBackups.withLocalServices(
                                    theirs.text(StateFile.BACKUP_SERVICES).orElse(""), own)));
        }
        return texts;
    }

    /** Those that the record has never had. One that it no longer has was removed by a colleague. */
    private String localDestinations(String own) {
        List<String> shared = baseOf(directory()).stream()
                .flatMap(base -> base.files().text(StateFile.BACKUPS).orElse("").lines())
                .toList();
        return SharedFiles.lines(own.lines().filter(line -> !shared.contains(line)));
    }

    /** For a CA rotation on this machine: drops what the hosts have said about it, and notes the CAs that it has replaced. */
    public void noteOwnRotation() {
        delete(directory().rotation());
        Path file = directory().path(StateFile.RETIRED_AUTHORITIES);
        String earlier = read(file).orElse("");
        String retired = retiredAuthorities().addedTo(earlier);
        if (!retired.equals(earlier)) {
            write(file, retired);
        }
    }

    RetiredAuthorities retiredAuthorities() {
        return new RetiredAuthorities(directory());
    }

    private static Optional<String> read(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                    : Optional.empty();
        } catch (NoSuchFileException _) {
            return Optional.empty(); // a step has just deleted it
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + file, e);
        }
    }

    private static void write(Path file, String text) {
        try {
            AtomicFile.write(file, text);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file, e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot delete " + file, e);
        }
    }
}
