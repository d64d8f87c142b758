package dev.quorate.cluster.shared;

import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.records.EssentialFiles;
import dev.quorate.cluster.records.ForeignRenewal;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.PortableFile;
import java.nio.file.Files;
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
        return record(directory.state(StateFile.SHARED_BASE));
    }

    private static Optional<SharedRecord> record(JournalFile file) {
        return file.read(SharedRecordText::parse).value().map(SharedRecord::converted);
    }

    private JournalFile state(StateFile kind) {
        return directory().state(kind);
    }

    private ClusterDirectory directory() {
        return cluster.clusterDirectory();
    }

    /** The base, which is one of {@code onHosts} if this machine was stopped right after it had written that. */
    public Optional<SharedRecord> base(Collection<SharedRecord> onHosts) {
        return record(state(StateFile.SHARED_PENDING))
                .filter(sent -> onHosts.stream().anyMatch(copy -> copy.includes(sent)))
                .or(() -> baseOf(directory()));
    }

    /** Notes that {@code record} is about to be sent to the hosts. */
    public void announce(SharedRecord record) {
        state(StateFile.SHARED_PENDING).write(SharedRecordText.of(record));
    }

    public void setBase(SharedRecord record) {
        state(StateFile.SHARED_BASE).write(SharedRecordText.of(record));
        state(StateFile.SHARED_PENDING).delete();
    }

    /** For a cluster that was removed, so that the next one with its name begins a record of its own. */
    public void forget() {
        directory().files(StateFile.Deletion.WITH_HISTORY).forEach(JournalFile::delete);
    }

    /** Deletes what {@code cluster down} has deleted on the machine that ran it. */
    public void forgetCluster() {
        directory().files(StateFile.Deletion.WITH_CLUSTER).forEach(JournalFile::delete);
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
        return cluster.draft().isStored()
                ? Optional.empty()
                : validFile(cluster.document().file().toAbsolutePath().normalize());
    }

    private static Optional<PortableFile> validFile(Path file) {
        return Optional.of(file)
                .filter(Files::isRegularFile)
                .map(ClusterFile::read)
                .filter(document -> document.faults().isEmpty())
                .map(document -> new PortableFile(document.text()));
    }

    /** The files as they are here, still with what must stay on this machine. A damaged one is as in the base, so that it is never shared. */
    public SharedFiles files() {
        Map<String, String> texts = new TreeMap<>();
        journalFiles().forEach(name -> named(name).text().ifPresent(text -> texts.put(name, text)));
        texts.put(ClusterFile.NAME, fileInForce().text());
        texts.put(StateFile.OPERATIONS.fileName(), OperationJournal.text(new OperationJournal(directory()).read()));
        UnfinishedOperations.rotationStep(directory())
                .ifPresent(step -> texts.put(StateFile.ROTATION.fileName(), step + "\n"));
        List<JournalFile> damaged = new EssentialFiles(directory()).unusable();
        if (!damaged.isEmpty()) {
            baseOf(directory())
                    .ifPresent(base -> journalOf(base, savedFile()).forEach((name, text) -> {
                        if (name.equals(ClusterFile.NAME) || damaged.contains(named(name))) {
                            texts.put(name, text);
                        }
                    }));
        }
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

    private JournalFile named(String name) {
        StateFile kind = StateFile.named(name).orElseThrow();
        return directory().state(kind, name.substring(kind.fileName().length()));
    }

    private List<String> journalFiles() {
        return Stream.of(StateFile.values())
                .flatMap(kind -> directory().keys(kind).stream().map(kind.fileName()::concat))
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
                && kind.is(StateFile.Trait.DESCRIBES_FILE)
                && !(kind == StateFile.JOINED && record.files().hasUnfinishedOperation());
        updateJournal(
                record, savedFile(), name -> StateFile.named(name).filter(kept).isPresent());
    }

    private void updateJournal(SharedRecord record, PortableFile file, Predicate<String> kept) {
        if (SharedFiles.areOnlyOfRecoveries(cluster.spec())
                && !record.files().hasRecovery()
                && !directory().has(StateFile.RECOVERY)) {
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
                .map(this::named)
                .forEach(JournalFile::delete);
        texts.keySet().removeIf(kept);
        texts.forEach((name, text) -> named(name).write(text));

        Optional.ofNullable(texts.get(StateFile.APPLIED.fileName()))
                .ifPresent(applied ->
                        new AppliedJournal(directory()).setTarget(inForce.filter(text -> !text.equals(applied))));
        setBase(record);
    }

    private void dropCheckOfOtherTimers(SharedRecord record) {
        String own =
                SharedBackups.services(state(StateFile.BACKUP_SERVICES).text().orElse(""));
        if (!SharedFiles.areOnlyOfRecoveries(cluster.spec())
                && !own.equals(record.files().text(StateFile.BACKUP_SERVICES).orElse(""))) {
            state(StateFile.SCHEDULE).delete();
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
            state(StateFile.BACKUPS)
                    .text()
                    .ifPresent(own -> texts.merge(
                            StateFile.BACKUPS.fileName(),
                            localDestinations(own),
                            (shared, local) ->
                                    SharedFiles.lines((shared + local).lines().distinct())));
            state(StateFile.BACKUP_SERVICES)
                    .text()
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
        state(StateFile.ROTATION).delete();
        JournalFile file = state(StateFile.RETIRED_AUTHORITIES);
        String earlier = file.text().orElse("");
        String retired = retiredAuthorities().addedTo(earlier);
        if (!retired.equals(earlier)) {
            file.write(retired);
        }
    }

    RetiredAuthorities retiredAuthorities() {
        return new RetiredAuthorities(directory());
    }
}
