package dev.quorate.cluster.home;

import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.file.ClusterFile;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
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

    /** The name of the cluster. */
    public String name() {
        return String.valueOf(directory.getFileName());
    }

    public Path file() {
        return isScratch() ? ScratchCopy.clusterFile(this) : directory.resolve(ClusterFile.NAME);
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

    public JournalFile state(StateFile kind) {
        return state(kind, "");
    }

    public boolean has(StateFile kind) {
        return state(kind).exists();
    }

    /** @param key the member or the ID, for a kind that has one file for each */
    public JournalFile state(StateFile kind, String key) {
        return new JournalFile(kind, journal().resolve(kind.fileName() + key));
    }

    /** The existing files of one kind. */
    public List<JournalFile> files(StateFile kind) {
        return keys(kind).stream().map(key -> state(kind, key)).toList();
    }

    /** The members or IDs for which there is a file of this kind. */
    public List<String> keys(StateFile kind) {
        return kind.namesIn(journal()).stream()
                .map(name -> name.substring(kind.fileName().length()))
                .toList();
    }

    /** The existing files that {@code deletion} applies to. The record of the members is last, so that an interrupted removal is repeated. */
    public List<JournalFile> files(StateFile.Deletion deletion) {
        return Stream.of(StateFile.values())
                .filter(kind -> kind.deletion() == deletion)
                .sorted(Comparator.comparing(StateFile.JOINED::equals))
                .flatMap(kind -> files(kind).stream())
                .toList();
    }

    /** @param read the addresses of the members that were inspected, if others were not */
    public void recordAdoption(String name, List<String> read) {
        state(StateFile.ADOPTED)
                .setLines(Stream.concat(Stream.of(name), read.stream().map("read "::concat))
                        .toList());
    }

    /** Whether an incomplete adoption has inspected the member at {@code address}. */
    boolean wasRead(String address) {
        return state(StateFile.ADOPTED).lines().contains("read " + address);
    }

    /** Records that the cluster file of an adopted cluster has been compared with all hosts. */
    public void recordAdoptionVerified() {
        if (isAdopted()) {
            state(StateFile.ADOPTION_VERIFIED).write("");
        }
    }

    /** Whether the cluster was adopted, not built by this console. */
    public boolean isAdopted() {
        return has(StateFile.ADOPTED) && has(StateFile.JOINED);
    }

    /**
     * Whether the members got their certificates from another tool or from a colleague's machine. A CA that is missing here then exists
     * elsewhere, and must not be created.
     */
    public boolean hasCertificatesFromElsewhere() {
        return isAdopted()
                || (has(StateFile.JOINED)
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
}
