package dev.quorate.cluster.state;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of file in a cluster's journal. Each comment names the class that reads the file. The names are stored, here and on the hosts. */
public enum StateFile {
    /** The names of the members that have joined the cluster: {@code JoinedMembers}. */
    JOINED("joined", Format.MEMBER_NAMES, Sharing.ALWAYS, Deletion.WITH_CLUSTER, Trait.DESCRIBES_FILE, Trait.ESSENTIAL),
    /** The cluster file that the hosts matched last. */
    APPLIED(
            "applied.yaml",
            Format.CLUSTER_FILE,
            Sharing.WITH_FILE,
            Deletion.WITH_CLUSTER,
            Trait.DESCRIBES_FILE,
            Trait.ESSENTIAL),
    /** For each member that has been switched since then, the cluster file that it has got. */
    MOVES("moves/*", Format.CLUSTER_FILE, Sharing.WITH_FILE, Deletion.WITH_CLUSTER, Trait.ESSENTIAL),
    /** The cluster file that a change has begun to apply: {@code AppliedJournal}. The hosts get it as their cluster file. */
    TARGET("target.yaml", Format.CLUSTER_FILE, Sharing.NEVER, Deletion.WITH_CLUSTER, Trait.ESSENTIAL),
    /** Marks a cluster that Quorate did not build. Its hosts keep their files when it is removed, so the mark stays. */
    ADOPTED("adopted", Format.CLUSTER_NAME, Sharing.WITH_FILE, Deletion.NEVER, Trait.DESCRIBES_FILE),
    /** Marks an adopted cluster whose file has been compared with all hosts. */
    ADOPTION_VERIFIED("adoption-verified", Format.TEXT, Sharing.WITH_FILE, Deletion.NEVER, Trait.DESCRIBES_FILE),
    /** Marks a cluster that was created with the {@code SafeDefaults}: {@code AppliedJournal}. */
    SAFE_DEFAULTS("safe-defaults", Format.TEXT, Sharing.WITH_FILE, Deletion.WITH_CLUSTER),
    /** The client URLs that were added while an earlier one still works: {@code AddressChange}. */
    ADDED_ENDPOINTS("added-endpoints", Format.TEXT, Sharing.WITH_FILE, Deletion.WITH_CLUSTER),
    /** The unfinished operations: {@code OperationJournal}. */
    OPERATIONS(
            "operations",
            Format.OPERATIONS,
            Sharing.WITH_FILE,
            Deletion.WITH_CLUSTER,
            Trait.UNFINISHED,
            Trait.ESSENTIAL),
    /** An unfinished recovery: {@code RecoveryRecord}. */
    RECOVERY("recovery", Format.TEXT, Sharing.ALWAYS, Deletion.WITH_CLUSTER, Trait.UNFINISHED),
    /** For the survivor of a recovery, the members that are joining it: {@code RejoinMembers}. */
    REJOINING("rejoining-*", Format.TEXT, Sharing.ALWAYS, Deletion.WITH_CLUSTER),
    /** An unfinished switch to TLS: {@code TlsSwitchRecord}. */
    TLS_SWITCH("tls-switch", Format.TEXT, Sharing.WITH_FILE, Deletion.WITH_CLUSTER, Trait.UNFINISHED, Trait.ESSENTIAL),
    /** The step that a CA rotation has reached on another machine: {@code UnfinishedOperations}. */
    ROTATION("rotation", Format.TEXT, Sharing.WITH_FILE, Deletion.WITH_HISTORY, Trait.UNFINISHED),
    /** The CAs that rotations have replaced: {@code RetiredAuthorities}. */
    RETIRED_AUTHORITIES("retired-authorities", Format.TEXT, Sharing.WITH_FILE, Deletion.WITH_HISTORY),
    /** The destinations of continuous backups, from which a removed cluster can be restored: {@code KnownDestinations}. */
    BACKUPS("backups", Format.DESTINATIONS, Sharing.WITH_FILE, Deletion.NEVER),
    /** The backup timers and agents: {@code InstalledServices}. */
    BACKUP_SERVICES("backup-services", Format.SERVICES, Sharing.WITH_FILE, Deletion.WITH_CLUSTER),
    /** The version of the shared record that this directory was last equal to: {@code SharedRecordText}. */
    SHARED_BASE("shared", Deletion.WITH_HISTORY),
    /** The version that is being sent to the hosts: {@code SharedRecordText}. */
    SHARED_PENDING("shared-pending", Deletion.WITH_HISTORY),
    /** Where format 7 has a part of {@link #OPERATIONS}: {@code Migration}. */
    EARLIER_OPERATIONS("unfinished", Deletion.WITH_CLUSTER),
    /** The paths that this machine has used for a recovery: {@code OwnRecovery}. */
    OWN_RECOVERY("own-recovery", Deletion.WITH_CLUSTER),
    /** Marks the unfinished renewal as that of another machine: {@code ForeignRenewal}. */
    FOREIGN_RENEWAL("foreign-renewal", Deletion.WITH_CLUSTER),
    /** What earlier runs of an unfinished operation have done: {@code StepJournal}. */
    STEPS("steps", Deletion.WITH_CLUSTER, Trait.REMINDER),
    /** The cluster's ID, its members, and those that recoveries have excluded: {@code RecordText}. The hosts have their own copies. */
    IDENTITY("identity", Deletion.WITH_CLUSTER),
    /** The last check of the snapshot schedule: {@code SeenSchedule}. */
    SCHEDULE("schedule", Deletion.WITH_CLUSTER, Trait.REMINDER),
    /** The names of the scheduled snapshots when they were last listed, for completion: {@code SnapshotDirectory}. */
    SCHEDULED_NAMES("scheduled-names", Deletion.WITH_CLUSTER, Trait.REMINDER),
    /** The last diagnosis: {@code SeenDiagnosis}. */
    DIAGNOSIS("diagnosis", Deletion.WITH_CLUSTER, Trait.REMINDER),
    /** The data disks that were found unmounted: {@code MissingDisks}. */
    MISSING_DISKS("missing-disks", Deletion.WITH_CLUSTER, Trait.REMINDER),
    /** When the cluster got its present data: {@code RevisionRecord}. */
    REVISION("revision", Deletion.NEVER),
    /** For each cluster ID, the highest revision that was seen: {@code SeenRevision}. */
    SEEN_REVISION("seen-*", Deletion.NEVER, Trait.REMINDER),
    /** A checksum of the last write that was seen: {@code LastWrite}. */
    LAST_WRITE("last-write", Deletion.NEVER, Trait.REMINDER),
    /** The path of the last cluster file that was applied with {@code --file}: {@code ClusterDraft}. */
    SOURCE("source", Deletion.WITH_CLUSTER, Trait.REMINDER),
    /** The last snapshot that was saved outside the cluster's directory: {@code SavedElsewhere}. */
    SAVED_ELSEWHERE("saved-elsewhere", Deletion.NEVER, Trait.REMINDER);

    /** Selects the parser that a file must pass on its way to the hosts, and on its way back. */
    public enum Format {
        CLUSTER_FILE,
        CLUSTER_NAME,
        MEMBER_NAMES,
        OPERATIONS,
        DESTINATIONS,
        SERVICES,
        /** Any printable lines. The class that reads a shared file of this format must not trust it. */
        TEXT
    }

    /** Whether a file is part of the shared record. */
    public enum Sharing {
        NEVER,
        /** If the cluster file is shared too. That of a StatefulSet is not. */
        WITH_FILE,
        ALWAYS
    }

    /** When a file is deleted at the latest. */
    public enum Deletion {
        /** When the cluster is removed, because it would be taken for a file of the next cluster with this name. */
        WITH_CLUSTER,
        /** After that, when the removal has been recorded on the hosts. */
        WITH_HISTORY,
        NEVER
    }

    /** A damaged file without a trait counts as missing: the hosts or the operator supply it again. */
    public enum Trait {
        /** Changes are refused while it is damaged, because they could undo or repeat an earlier one: {@code EssentialFiles}. */
        ESSENTIAL,
        /** Only messages depend on it, so nothing fails if it cannot be written. */
        REMINDER,
        /** The file exists only while an operation is unfinished. */
        UNFINISHED,
        /** The file says how the cluster file relates to the hosts, so an adoption that derives the cluster file writes it too, and keeps it. */
        DESCRIBES_FILE
    }

    /** What {@code *} stands for in a name. It cannot leave the journal, or match the backup of another file. */
    private static final String KEY = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,200}(?<!\\.before)";

    private final String fileName;
    private final Format format;
    private final Sharing sharing;
    private final Deletion deletion;
    private final Set<Trait> traits;

    StateFile(String fileName, Deletion deletion, Trait... traits) {
        this(fileName, Format.TEXT, Sharing.NEVER, deletion, traits);
    }

    StateFile(String fileName, Format format, Sharing sharing, Deletion deletion, Trait... traits) {
        this.fileName = fileName;
        this.format = format;
        this.sharing = sharing;
        this.deletion = deletion;
        this.traits = Set.of(traits);
    }

    /** The kind of the file that is called {@code name} in the journal. */
    public static Optional<StateFile> named(String name) {
        return Stream.of(values()).filter(kind -> kind.matches(name)).findFirst();
    }

    private boolean matches(String name) {
        String start = fileName();
        return name.startsWith(start) && name.substring(start.length()).matches(fileName.endsWith("*") ? KEY : "");
    }

    /** The name in the journal. For a kind with one file for each member or ID, what their names begin with. */
    public String fileName() {
        return fileName.replace("*", "");
    }

    /** The names of the files of this kind that exist in {@code journal}. */
    public List<String> namesIn(Path journal) {
        String directory = fileName.substring(0, fileName.lastIndexOf('/') + 1);
        return Stream.ofNullable(journal.resolve(directory).toFile().list())
                .flatMap(Stream::of)
                .map(directory::concat)
                .filter(this::matches)
                .sorted()
                .toList();
    }

    public Format format() {
        return format;
    }

    public Sharing sharing() {
        return sharing;
    }

    public Deletion deletion() {
        return deletion;
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }
}
