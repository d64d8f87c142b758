package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.files.FastGzip;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The content of a stream, compressed while it is read. Each part is a gzip file; gzip joins them when it decompresses. */
final class GzipSource extends InputStream {

    private static final int PART_BYTES = 1 << 20;

    private final InputStream plain;
    private InputStream part = InputStream.nullInputStream();
    private boolean ended;

    GzipSource(InputStream plain) {
        this.plain = plain;
    }

    @Override
    public int read() throws IOException {
        return current().read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return current().read(bytes, offset, length);
    }

    private InputStream current() throws IOException {
        if (part.available() == 0 && !ended) {
            byte[] content = plain.readNBytes(PART_BYTES);
            ended = content.length < PART_BYTES;
            var compressed = new ByteArrayOutputStream();
            try (OutputStream gzip = new FastGzip(compressed)) {
                gzip.write(content);
            }
            part = new ByteArrayInputStream(compressed.toByteArray());
        }
        return part;
    }
}
