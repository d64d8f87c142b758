package dev.quorate.format.snapshot;

import dev.quorate.format.bolt.UnreadableBlocks;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A kind of file that is not a snapshot, recognized by its first bytes or its name.
 *
 * @param what says what the file is, to follow its name: {@code is compressed with gzip}
 * @param advice what to do with it; {@code FILE} stands for its path
 */
record ForeignFile(String what, String advice) {

    private static final int HEAD = 512;
    private static final String ASK_FOR_ONE = "specify a file that was created with snapshot save";
    private static final List<Magic> KNOWN = List.of(
            compressed("gzip", "gzip -dk FILE", 0x1f, 0x8b),
            compressed("zstd", "zstd -dk FILE", 0x28, 0xb5, 0x2f, 0xfd),
            compressed("pzstd", "zstd -dk FILE", 0x50, 0x2a, 0x4d, 0x18),
            compressed("xz", "xz -dk FILE", 0xfd, '7', 'z', 'X', 'Z', 0),
            compressed("bzip2", "bzip2 -dk FILE", 'B', 'Z', 'h'),
            compressed("lz4", "lz4 -dk FILE", 0x04, 0x22, 0x4d, 0x18),
            Magic.of(0, "PK\3\4", archive("zip", "unzip FILE")),
            Magic.of(0, "7z\u00bc\u00af'\u001c", archive("7z", "7z x FILE")),
            Magic.of(257, "ustar", archive("tar", "tar -xf FILE")),
            Magic.of(0, "-----BEGIN ", new ForeignFile("is a PEM certificate or key, not a snapshot", ASK_FOR_ONE)),
            Magic.of(0, "\u007fELF", new ForeignFile("is a program, not a snapshot", ASK_FOR_ONE)),
            Magic.of(
                    0,
                    "SQLite format 3\0",
                    new ForeignFile("is an SQLite database, not an etcd snapshot", ASK_FOR_ONE)));

    /** Bytes at a fixed offset that identify a kind of file. */
    private record Magic(int offset, byte[] bytes, ForeignFile meaning) {

        static Magic of(int offset, String text, ForeignFile meaning) {
            return new Magic(offset, text.getBytes(StandardCharsets.ISO_8859_1), meaning);
        }

        boolean isIn(byte[] head) {
            int end = offset + bytes.length;
            return head.length >= end && Arrays.equals(head, offset, end, bytes, 0, bytes.length);
        }
    }

    private static Magic compressed(String program, String command, int... bytes) {
        byte[] magic = new byte[bytes.length];
        for (int index = 0; index < bytes.length; index++) {
            magic[index] = (byte) bytes[index];
        }
        return new Magic(0, magic, new ForeignFile("is compressed with " + program, "decompress it first: " + command));
    }

    private static ForeignFile archive(String kind, String command) {
        return new ForeignFile(
                "is a " + kind + " archive", "unpack the archive, then specify the snapshot file: " + command);
    }

    /** Identifies {@code file}; empty if it may be a snapshot, complete or damaged. */
    static Optional<ForeignFile> at(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Optional.of(new ForeignFile("is not a regular file", ASK_FOR_ONE));
        }
        byte[] head;
        try (FileChannel content = FileChannel.open(file)) {
            head = UnreadableBlocks.upToFirst(content).readNBytes(HEAD);
        }
        return KNOWN.stream()
                .filter(magic -> magic.isIn(head))
                .map(Magic::meaning)
                .findFirst()
                .or(() -> byName(file))
                .or(() -> text(head));
    }

    /** Recognizes raft snapshots and write-ahead logs by their names, because they have no magic number. */
    private static Optional<ForeignFile> byName(Path file) {
        String name = String.valueOf(file.getFileName());
        String next = "the database of a member is the file member/snap/db in its data directory; "
                + SnapshotFaults.fromData(file);
        if (name.matches("[0-9a-f]{16}-[0-9a-f]{16}\\.snap")) {
            return Optional.of(new ForeignFile("is a raft snapshot, which contains no keys", next));
        }
        if (name.matches("[0-9a-f]{16}-[0-9a-f]{16}\\.wal")) {
            return Optional.of(new ForeignFile("is a write-ahead log file, not a snapshot", next));
        }
        return Optional.empty();
    }

    private static Optional<ForeignFile> text(byte[] head) {
        for (byte each : head) {
            boolean printable = each >= ' ' || each == '\n' || each == '\r' || each == '\t';
            if (!printable || each == 0x7f) {
                return Optional.empty();
            }
        }
        return head.length == 0
                ? Optional.empty()
                : Optional.of(new ForeignFile("is a text file, not a snapshot", ASK_FOR_ONE));
    }

    String hint(Path file) {
        return advice.replace("FILE", file.toString());
    }
}
