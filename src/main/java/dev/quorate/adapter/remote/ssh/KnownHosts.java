package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The host keys an operator has accepted, as OpenSSH keeps them ({@code sshd(8)}, SSH_KNOWN_HOSTS FILE FORMAT): plain,
 * {@code [host]:port}, patterns, hashed, {@code @revoked}. Certificate authorities are ignored.
 *
 * <p>A key counts as changed if there are entries for the host and none of them has this key, whatever its type. The server
 * is asked for a key of a known type first, so a key of another type means that the server has none of the known types any
 * more.
 */
final class KnownHosts {

    private final List<Path> files;

    /** @param files new keys are added to the first; missing files count as empty */
    KnownHosts(List<Path> files) {
        this.files = List.copyOf(files);
    }

    /** What the files say about a key. */
    sealed interface Match {
        record Known() implements Match {}

        record Unknown() implements Match {}

        /** @param line counted from 1 */
        record Changed(Path file, int line) implements Match {}

        /** @param line counted from 1 */
        record Revoked(Path file, int line) implements Match {}
    }

    /** @param place {@code host} or {@code [host]:port} */
    Match judge(String place, HostKey key) {
        List<KnownHostEntry> entries = entriesFor(place);
        Optional<KnownHostEntry> revoked = entries.stream()
                .filter(entry -> entry.revoked() && entry.key().equals(key))
                .findFirst();
        if (revoked.isPresent()) {
            return new Match.Revoked(revoked.get().file(), revoked.get().line());
        }
        List<KnownHostEntry> trusted =
                entries.stream().filter(entry -> !entry.revoked()).toList();
        if (trusted.stream().anyMatch(entry -> entry.key().equals(key))) {
            return new Match.Known();
        }
        return trusted.stream()
                .min(Comparator.comparing(entry -> !entry.key().type().equals(key.type())))
                .<Match>map(entry -> new Match.Changed(entry.file(), entry.line()))
                .orElseGet(Match.Unknown::new);
    }

    /** The host key algorithms to ask a server for, because keys of these types are known; empty if none are. */
    List<String> algorithms(String place) {
        Set<String> algorithms = new LinkedHashSet<>();
        for (KnownHostEntry entry : entriesFor(place)) {
            if (entry.key().type().equals("ssh-rsa")) {
                algorithms.addAll(List.of("rsa-sha2-512", "rsa-sha2-256"));
            }
            algorithms.add(entry.key().type());
        }
        return List.copyOf(algorithms);
    }

    /** Adds a key to the first file, which is created if missing. Several threads may add keys at the same time. */
    void add(String place, HostKey key) {
        Path file = files.getFirst();
        try {
            PrivateFiles.append(file, separator(file) + place + " " + key.text() + "\n");
        } catch (IOException e) {
            throw new OperatorException(
                    Failure.of(
                            ExitCode.IO,
                            "cannot remember the host key of %s in %s: %s".formatted(place, file, e.getMessage())),
                    e);
        }
    }

    /** A line break if the last line of the file has none. */
    private static String separator(Path file) throws IOException {
        String content = Files.exists(file) ? TextFile.decode(Files.readAllBytes(file)) : "";
        return content.isEmpty() || content.endsWith("\n") ? "" : "\n";
    }

    private List<KnownHostEntry> entriesFor(String place) {
        List<KnownHostEntry> found = new ArrayList<>();
        for (Path file : files) {
            List<String> lines = lines(file);
            for (int index = 0; index < lines.size(); index++) {
                KnownHostEntry.of(lines.get(index), file, index + 1)
                        .filter(entry -> entry.isFor(place))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private static List<String> lines(Path file) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return TextFile.decode(Files.readAllBytes(file)).lines().toList();
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read %s: %s".formatted(file, e.getMessage()));
        }
    }
}
