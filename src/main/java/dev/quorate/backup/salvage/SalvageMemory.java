package dev.quorate.backup.salvage;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.PageScan;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Locale;

/** Says in advance whether a salvage fits into the heap. It keeps every entry of its databases and of the log in memory, without the values. */
final class SalvageMemory {

    /** An entry with a new, uncertain key of 40 bytes was measured at 390. The rest is for the collector and for longer keys. */
    private static final long BYTES_PER_ENTRY = 500;

    private final long limit;
    private long entries;

    /** @param heap in bytes */
    SalvageMemory(long heap) {
        this.limit = heap / BYTES_PER_ENTRY;
    }

    /** Makes room for the entries of {@code database}, and returns false if there is none. */
    boolean reserve(FileChannel database) throws IOException {
        return reserve(new PageScan(database).entries());
    }

    private boolean reserve(long wanted) {
        if (entries + wanted > limit) {
            return false;
        }
        entries += wanted;
        return true;
    }

    /** @throws OperatorException if there is no room for the database and the log of {@code member} */
    void require(String member, FileChannel database, long logged) throws IOException {
        long wanted = new PageScan(database).entries() + logged;
        if (!reserve(wanted)) {
            long gibibytes = Math.ceilDiv(wanted * BYTES_PER_ENTRY * 11 / 10, 1L << 30);
            throw OperatorException.of(
                    ExitCode.ERROR,
                    String.format(
                            Locale.ROOT,
                            "the database and the log of %s have %,d entries, but a salvage has memory for only %,d here",
                            member,
                            wanted,
                            limit),
                    "on a machine with enough memory, start Quorate with QUORATE_JAVA_OPTIONS=-Xmx%dg; no file was changed"
                            .formatted(gibibytes));
        }
    }
}
