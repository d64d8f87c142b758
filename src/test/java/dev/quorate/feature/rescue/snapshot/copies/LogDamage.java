package dev.quorate.feature.rescue.snapshot.copies;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** How a write-ahead log loses its end. */
enum LogDamage {
    NONE,
    /** Its last writes never reached the disk. The log alone cannot show that. */
    ROLLED_BACK,
    CUT_OFF,
    /** The later entries were in a file of their own. */
    EMPTY_LAST_FILE,
    /** The later entries follow 512 zeros. */
    LOST_SECTOR;

    /** Makes the entries of {@code file} end at {@code position}. */
    void apply(Path file, int position) throws IOException {
        byte[] log = Files.readAllBytes(file);
        switch (this) {
            case NONE -> {}
            case ROLLED_BACK -> Arrays.fill(log, position, log.length, (byte) 0);
            case CUT_OFF -> log = Arrays.copyOf(log, position);
            case EMPTY_LAST_FILE -> {
                log = Arrays.copyOf(log, position);
                Files.createFile(file.resolveSibling("0000000000000009-0000000000099999.wal"));
            }
            case LOST_SECTOR -> Arrays.fill(log, position, position + 512, (byte) 0);
        }
        Files.write(file, log);
    }
}
