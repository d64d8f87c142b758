package dev.quorate.cluster.binary;

import dev.quorate.base.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Remembers the SHA-256 of files as long as their inode, size and times stay the same: hashing an etcd program takes a JVM
 * that has just started a fifth of a second. A sum that was stored within two seconds of the file's last change is not used,
 * because another change may have left the times as they are (git's index takes the same precaution).
 *
 * @param directory where the sums are stored
 */
record KnownSums(Path directory) {

    private static final Duration TOO_YOUNG = Duration.ofSeconds(2);

    /** The sum of {@code file}; {@code summing} computes it if it is not known. */
    String sumOf(Path file, Supplier<String> summing) throws IOException {
        Map<String, Object> facts = Files.readAttributes(file, "unix:ino,size,lastModifiedTime,ctime");
        String identity = "%s %s %s %s"
                .formatted(facts.get("ino"), facts.get("size"), facts.get("lastModifiedTime"), facts.get("ctime"));
        Path place = place(file);
        String known = read(place);
        if (known.startsWith(identity + " ") && isLater(place, file)) {
            return known.substring(identity.length() + 1);
        }
        String sum = summing.get();
        keep(place, identity + " " + sum);
        return sum;
    }

    private static boolean isLater(Path place, Path file) throws IOException {
        Instant changed = Files.getLastModifiedTime(file).toInstant();
        return Files.getLastModifiedTime(place).toInstant().isAfter(changed.plus(TOO_YOUNG));
    }

    private Path place(Path file) throws IOException {
        String path = file.toRealPath().toString();
        return directory.resolve(UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)) + ".sum");
    }

    private static String read(Path place) throws IOException {
        try {
            return Files.readString(place);
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    private void keep(Path place, String text) throws IOException {
        AtomicFile.write(place, text);
    }
}
