import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies the program's jar for a package: {@code java Repack.java FROM.jar TO.jar NATIVES}.
 *
 * <p>Entries are not compressed, because the package compresses them much better as a whole. Native libraries go into the
 * directory NATIVES: from the jar they would be unpacked into /tmp at every start, which fails where it is mounted noexec.
 */
final class Repack {

    private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    /** Libraries for Windows, parts of Spring that only its container uses, and formats and protocols that the program never meets. */
    private static final Pattern UNUSED = Pattern.compile(String.join(
            "|",
            ".*\\.dll",
            "org/springframework/(aop|aot|asm|cache|cglib|expression|javapoet|jmx|scheduling|scripting|validation)/.*",
            "org/apache/commons/compress/(harmony|java)/.*",
            "org/bouncycastle/(cades|dvcs|eac|est|its|mime|oer|tsp)/.*",
            "io/netty/handler/codec/spdy/.*"));

    public static void main(String[] arguments) throws IOException {
        try (ZipFile from = new ZipFile(arguments[0]);
                var to = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(Path.of(arguments[1]))))) {
            for (ZipEntry entry : Collections.list(from.entries())) {
                byte[] content = from.getInputStream(entry).readAllBytes();
                if (entry.getName().matches(".*\\.(so|jnilib)")) {
                    String name = entry.getName().replaceFirst("^(META-INF/native|org/jline/nativ)/", "");
                    Path file = Path.of(arguments[2], name);
                    Files.createDirectories(file.getParent());
                    Files.write(file, content);
                } else if (!UNUSED.matcher(entry.getName()).matches()) {
                    to.putNextEntry(stored(entry));
                    to.write(content);
                }
            }
        }
    }

    private static ZipEntry stored(ZipEntry original) {
        ZipEntry entry = new ZipEntry(original.getName());
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(original.getSize());
        entry.setCrc(original.getCrc());
        entry.setTimeLocal(TIME);
        return entry;
    }
}
