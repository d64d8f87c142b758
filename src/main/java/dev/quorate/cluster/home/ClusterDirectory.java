package dev.quorate.cluster.home;

import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.file.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directory in which the console keeps the files of one cluster.
 *
 * @param copies has the files that come from the hosts; it is {@code directory}, except in a {@link ScratchCopy}
 */
public record ClusterDirectory(Path directory, Path copies) {

    public ClusterDirectory(Path directory) {
        this(directory, ScratchCopy.placeOf(directory));
    }

    /** Whether the journal and the login last only for one preview. */
    public boolean isScratch() {
        return !copies.equals(directory);
    }

    boolean hasScratchCopyOf(Path file) {
        return isScratch() && file.startsWith(directory) && Files.exists(copies.resolve(directory.relativize(file)));
    }

    /** The name of the cluster. */
    public String name() {
        return String.valueOf(directory.getFileName());
    }

    public Path file() {
        Path saved = directory.resolve(ClusterFile.NAME);
        return isScratch() && !Files.exists(saved) ? copies.resolve(ClusterFile.NAME) : saved;
    }

    public Path pki() {
        return directory.resolve("pki");
    }

    /** The copy of a certificate of a member's host, with which this machine logs in to an adopted cluster. */
    public Path memberCertificate() {
        return copies.resolve("member.crt");
    }

    /** The copy of the CAs that the host of {@link #memberCertificate} trusts. */
    public Path memberAuthority() {
        return copies.resolve("member-ca.crt");
    }

    /** The key of {@link #memberCertificate}. */
    public Path memberKey() {
        return copies.resolve("member.key");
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

    /** Contains the {@link StateFile}s. */
    public Path journal() {
        return copies.resolve("journal");
    }

    public Path path(StateFile kind) {
        return path(kind, "");
    }

    /** @param key the member or the ID, for a kind that has one file for each */
    public Path path(StateFile kind, String key) {
        return journal().resolve(kind.fileName() + key);
    }

    /** The existing files of one kind. */
    public List<Path> files(StateFile kind) {
        return kind.namesIn(journal()).stream().map(journal()::resolve).toList();
    }

    /** The existing files that {@code deletion} applies to. The record of the members is last, so that an interrupted removal is repeated. */
    public List<Path> files(StateFile.Deletion deletion) {
        return Stream.of(StateFile.values())
                .filter(kind -> kind.deletion() == deletion)
                .sorted(Comparator.comparing(StateFile.JOINED::equals))
                .flatMap(kind -> files(kind).stream())
                .toList();
    }

    public Path adopted() {
        return path(StateFile.ADOPTED);
    }

    public Path adoptionVerified() {
        return path(StateFile.ADOPTION_VERIFIED);
    }

    /** @param read the addresses of the members that were inspected, if others were not */
    public void recordAdoption(String name, List<String> read) {
        ClusterFile.write(
                adopted(),
                name + "\n"
                        + read.stream().map(address -> "read " + address + "\n").collect(Collectors.joining()),
                true);
    }

    /** Whether an incomplete adoption has inspected the member at {@code address}. */
    boolean wasRead(String address) {
        try {
            return Files.readAllLines(adopted()).contains("read " + address);
        } catch (IOException _) {
            return false; // the host is then compared with the cluster file
        }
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
                || (Files.exists(joined())
                        && !hasMemberCertificates()
                        && !new AppliedJournal(this).isWithoutCertificates());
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

    Path target() {
        return path(StateFile.TARGET);
    }

    Path moves() {
        return path(StateFile.MOVES);
    }

    public Path recovery() {
        return path(StateFile.RECOVERY);
    }

    public Path ownRecovery() {
        return path(StateFile.OWN_RECOVERY);
    }

    public Path backups() {
        return path(StateFile.BACKUPS);
    }

    public Path schedule() {
        return path(StateFile.SCHEDULE);
    }

    public Path backupServices() {
        return path(StateFile.BACKUP_SERVICES);
    }

    public Path applied() {
        return path(StateFile.APPLIED);
    }

    public Path operations() {
        return path(StateFile.OPERATIONS);
    }

    public Path unfinished() {
        return path(StateFile.EARLIER_OPERATIONS);
    }

    public Path sharedBase() {
        return path(StateFile.SHARED_BASE);
    }

    public Path rotation() {
        return path(StateFile.ROTATION);
    }

    public Path steps() {
        return path(StateFile.STEPS);
    }

    public Path tlsSwitch() {
        return path(StateFile.TLS_SWITCH);
    }

    public Path joined() {
        return path(StateFile.JOINED);
    }

    public Path identity() {
        return path(StateFile.IDENTITY);
    }

    public Path revision() {
        return path(StateFile.REVISION);
    }

    public Path addedEndpoints() {
        return path(StateFile.ADDED_ENDPOINTS);
    }
}
