package dev.quorate.format.bolt;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown if a file is open, but the disk reports an error for a part of it. Such a file is damaged; its other parts may be intact. */
public final class UnreadableBlockException extends IOException {

    /** The message continues a sentence that begins with the file's name. */
    public UnreadableBlockException(long position, @Nullable Throwable cause) {
        super(
                "is damaged: the disk cannot read its block at byte "
                        + position / UnreadableBlocks.SIZE * UnreadableBlocks.SIZE,
                cause);
    }

    public DamagedException asDamage() {
        return new DamagedException(String.valueOf(getMessage()));
    }
}
