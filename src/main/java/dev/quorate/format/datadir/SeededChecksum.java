package dev.quorate.format.datadir;

import dev.quorate.format.bolt.Slice;
import java.util.zip.CRC32C;

/**
 * A CRC-32C that goes on from the checksum of what came before, as each file of a write-ahead log does from the file before
 * it. Java's can only begin at 0, so it is given four bytes first that have the wanted checksum.
 */
final class SeededChecksum {

    private static final int POLYNOMIAL = 0x82F63B78;

    private final CRC32C checksum = new CRC32C();

    SeededChecksum(int seed) {
        if (seed != 0) {
            int prefix = ~registerBefore(~seed);
            for (int i = 0; i < Integer.BYTES; i++) {
                checksum.update(prefix >>> i * Byte.SIZE);
            }
        }
    }

    /** The state of the checksum's register from which four zero bytes lead to {@code register}. */
    private static int registerBefore(int register) {
        int before = register;
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            before = before < 0 ? (before ^ POLYNOMIAL) << 1 | 1 : before << 1;
        }
        return before;
    }

    void update(Slice bytes) {
        bytes.addTo(checksum);
    }

    int value() {
        return (int) checksum.getValue();
    }
}
