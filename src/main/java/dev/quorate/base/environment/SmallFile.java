package dev.quorate.base.environment;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Reads the whole of a file that an operator names, up to a maximum size: it may be a device that never ends. */
public final class SmallFile {

    private static final int LARGEST = 16 << 20;

    private SmallFile() {}

    /** @throws IOException also if the file is larger than 16 MiB */
    public static byte[] read(Path file) throws IOException {
        try (InputStream content = NamedFile.open(file)) {
            return read(content);
        }
    }

    /** @throws IOException also if {@code content} has more than 16 MiB */
    public static byte[] read(InputStream content) throws IOException {
        byte[] bytes = content.readNBytes(LARGEST + 1);
        if (bytes.length > LARGEST) {
            throw new IOException("it is larger than the " + (LARGEST >> 20) + " MiB that are read of such a file");
        }
        return bytes;
    }
}
