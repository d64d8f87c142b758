package dev.quorate.cluster.home;

import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.file.ClusterFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;

/** The directory in which the console keeps the files of one cluster. */
public record ClusterDirectory(Path directory) {

    /** The name of the cluster. */
    public String name() {
        return String.valueOf(directory.getFileName());
    }

    public Path file() {
        return directory.resolve(ClusterFile.NAME);
    }

    public Path pki() {
        return directory.resolve("pki");
    }

    /** The copy of a certificate of a member's host, with which this machine logs in to an adopted cluster. */
    public Path memberCertificate() {
        return directory.resolve("member.crt");
    }

    /** The copy of the CAs that the host of {@link #memberCertificate} trusts. */
    public Path memberAuthority() {
        return directory.resolve("member-ca.crt");
    }

    /** The key of {@link #memberCertificate}. */
    public Path memberKey() {
        return directory.resolve("member.key");
    }

    /** Contains a directory for each member that runs as a process on this machine. */
    public Path members() {
        return directory.resolve("members");
    }

    /** Contains the files of the drill that is running; missing if there is none. */
    public Path drill() {
        return directory.resolve("drill");
    }

    /** Records the addresses of the hosts that are lost in a drill, one per line. */
    public Path lostHosts() {
        return drill().resolve("lost-hosts");
    }

    /** The lock file, held by the console that is changing the cluster. */
    Path lock() {
        return directory.resolve("lock");
    }

    /** The file that marks a cluster as adopted, that is, not built by this console. */
    public Path adopted() {
        return directory.resolve("journal").resolve("adopted");
    }

    /** The file that marks an adopted cluster whose cluster file has been compared with all hosts. */
    public Path adoptionVerified() {
        return directory.resolve("journal").resolve("adoption-verified");
    }

    /** Records that the cluster file of an adopted cluster has been compared with all hosts. */
    public void recordAdoptionVerified() {
        if (isAdopted()) {
            ClusterFile.write(adoptionVerified(), "", true);
        }
    }

    /** Whether the cluster was adopted, not built by this console. */
    public boolean isAdopted() {
        return Files.exists(adopted()) && Files.exists(joined());
    }

    /**
     * Whether the members got their certificates from another tool or from a colleague's machine. A CA that is missing here then exists
     * elsewhere, and must not be created.
     */
    public boolean hasCertificatesFromElsewhere() {
        return isAdopted()
                || (Files.exists(joined()) && !hasMemberCertificates() && !AppliedFile.isWithoutCertificates(this));
    }

    /** Whether Quorate issued them, but on another machine. */
    public boolean hasCertificatesOfColleague() {
        return !isAdopted() && hasCertificatesFromElsewhere();
    }

    private boolean hasMemberCertificates() {
        PkiStore store = PkiStore.at(pki(), Clock.systemUTC());
        return store.hasMemberCertificates()
                || store.below(ClusterAuthority.PEER_DIRECTORY).hasMemberCertificates();
    }

    /** See {@link CompletedMoves}. */
    Path moves() {
        return directory.resolve("journal").resolve("moves");
    }

    /** Records a recovery until it is complete. */
    public Path recovery() {
        return directory.resolve("journal").resolve("recovery");
    }

    /** See {@code OwnRecovery}. It is never shared. */
    public Path ownRecovery() {
        return recovery().resolveSibling("own-recovery");
    }

    /** Records the places of its continuous backups. */
    public Path backups() {
        return directory.resolve("journal").resolve("backups");
    }

    /** Records the {@code SeenSchedule}. */
    public Path schedule() {
        return directory.resolve("journal").resolve("schedule");
    }

    /** Records the {@code InstalledServices}. */
    public Path backupServices() {
        return directory.resolve("journal").resolve("backup-services");
    }

    /** The cluster file that the hosts matched last: where members were before the file was changed. */
    public Path applied() {
        return directory.resolve("journal").resolve("applied.yaml");
    }

    /** See {@code OperationJournal}. */
    public Path operations() {
        return directory.resolve("journal").resolve("operations");
    }

    /** Where format 7 has a part of what is now in {@link #operations}. */
    public Path unfinished() {
        return directory.resolve("journal").resolve("unfinished");
    }

    /** The version of the record on the hosts that this directory was last equal to. */
    public Path sharedBase() {
        return directory.resolve("journal").resolve("shared");
    }

    /** The step that a CA rotation has reached on another machine, according to the hosts. */
    public Path rotation() {
        return directory.resolve("journal").resolve("rotation");
    }

    /** See {@code StepJournal}. */
    public Path steps() {
        return directory.resolve("journal").resolve("steps");
    }

    /** See {@link TlsSwitchRecord}. */
    public Path tlsSwitch() {
        return directory.resolve("journal").resolve("tls-switch");
    }

    /** Records the names of the members that have joined the cluster. */
    public Path joined() {
        return directory.resolve("journal").resolve("joined");
    }

    /** Records what the cluster is: its ID, its members, and those that recoveries have left out. */
    public Path identity() {
        return directory.resolve("journal").resolve("identity");
    }

    /** See {@code RevisionRecord}. */
    public Path revision() {
        return directory.resolve("journal").resolve("revision");
    }

    /** The client URLs that were added to the cluster, as long as it still has one of its earlier ones. */
    public Path addedEndpoints() {
        return joined().resolveSibling("added-endpoints");
    }
}
