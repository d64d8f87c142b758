package dev.quorate.backup.snapshot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What to restore, and as which member.
 *
 * @param skipHashCheck whether to restore without checking the SHA-256 at the end of the file
 */
public record RestoreRequest(Path file, Directories directories, Member member, boolean skipHashCheck, Tuning tuning) {

    /** @param wal directory of the write-ahead log, if it is not inside {@code data} */
    public record Directories(Path data, Optional<Path> wal) {}

    /**
     * @param peerUrls where the other members reach this one, separated by commas
     * @param cluster all members, as {@code NAME=URL,...}
     */
    public record Member(String name, String peerUrls, String cluster, String token) {}

    /** @param revisionBump amount to add to the newest revision, which is then marked as compacted; 0 for none */
    public record Tuning(long revisionBump, long memoryMap) {}

    public RestoreRequest withFile(Path other) {
        return new RestoreRequest(other, directories, member, skipHashCheck, tuning);
    }

    /** The arguments for {@code etcdutl} or {@code etcdctl}. */
    List<String> words() {
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", file.toString()));
        words.add("--data-dir=" + directories.data());
        directories.wal().ifPresent(wal -> words.add("--wal-dir=" + wal));
        words.add("--name=" + member.name());
        words.add("--initial-cluster=" + member.cluster());
        words.add("--initial-cluster-token=" + member.token());
        words.add("--initial-advertise-peer-urls=" + member.peerUrls());
        if (skipHashCheck) {
            words.add("--skip-hash-check");
        }
        if (tuning.revisionBump() > 0) {
            words.addAll(List.of("--bump-revision=" + tuning.revisionBump(), "--mark-compacted"));
        }
        if (tuning.memoryMap() > 0) {
            words.add("--initial-memory-map-size=" + tuning.memoryMap());
        }
        return words;
    }

    public boolean bumps() {
        return tuning.revisionBump() > 0;
    }
}
