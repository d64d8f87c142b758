package dev.quorate.format.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes a compressed tar archive of small files that only their owner can read. */
public final class TarFile implements AutoCloseable {

    private final TarArchiveOutputStream out;
    private final Instant time;

    /** @param time when the files were last changed */
    public TarFile(OutputStream file, Instant time) throws IOException {
        this.out = new TarArchiveOutputStream(new GZIPOutputStream(file), "UTF-8");
        this.time = time;
        out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    }

    public void add(String name, byte[] content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode(0600);
        entry.setModTime(time.toEpochMilli());
        entry.setSize(content.length);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
