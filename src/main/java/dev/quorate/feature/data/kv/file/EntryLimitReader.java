package dev.quorate.feature.data.kv.file;

import dev.quorate.base.failure.Interruption;
import java.io.IOException;
import java.io.Reader;

/** Fails if one entry of a file is too long. Otherwise a missing quote would make the parser read the rest of the file into memory. */
final class EntryLimitReader extends Reader {

    private static final int MAX_ENTRY_BYTES = 32 << 20;

    private final Reader text;
    private int length;

    EntryLimitReader(Reader text) {
        this.text = text;
    }

    void startEntry() {
        length = 0;
    }

    @Override
    public int read(char[] buffer, int offset, int max) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new Interruption();
        }
        if (length > MAX_ENTRY_BYTES) {
            throw new IOException("an entry is longer than " + (MAX_ENTRY_BYTES >> 20) + " MiB");
        }
        int read = text.read(buffer, offset, max);
        length += read;
        return read;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
