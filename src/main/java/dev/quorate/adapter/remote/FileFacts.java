package dev.quorate.adapter.remote;

/**
 * The metadata of a file, without its content.
 *
 * @param size in bytes
 * @param mode the permission bits
 */
public record FileFacts(Kind kind, long size, int mode, FileAccess.Owner owner) {

    /** The type of a file. */
    public enum Kind {
        FILE,
        DIRECTORY,
        LINK,
        OTHER
    }

    public boolean isDirectory() {
        return kind == Kind.DIRECTORY;
    }

    public boolean isFile() {
        return kind == Kind.FILE;
    }
}
