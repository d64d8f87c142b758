package dev.quorate.format.bolt;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.util.stream.IntStream;

/** A database that was copied as text, which has put a carriage return before each line feed and so moved all pages. */
public final class TextTransfer {

    private static final int PAGE = PageScan.USUAL_PAGE;
    private static final int SAMPLE = 1 << 18;

    /** Of a page and those before it that have no header. */
    private static final int MOST_LOST_BYTES = 64;

    private TextTransfer() {}

    /** Reads nothing if the file has the length of a database, or of a snapshot with its SHA-256. */
    public static boolean hasChanged(SeekableByteChannel file) throws IOException {
        if (file.size() % 512 == 0 || file.size() % 512 == 32) {
            return false;
        }
        byte[] head = read(file, 0, SAMPLE);
        int lines = 0;
        for (int index = 1; index < head.length; index++) {
            if (head[index] == '\n' && head[index - 1] != '\r') {
                return false;
            }
            lines += head[index] == '\n' ? 1 : 0;
        }
        return lines > 2 && Meta.begins(head);
    }

    /** Writes the database as it was, as far as that can be known. Both other files must be empty. */
    public static void undo(FileChannel changed, FileChannel temporary, FileChannel result) throws IOException {
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(temporary), SAMPLE);
        for (long start = 0; start < changed.size(); start += SAMPLE) {
            byte[] part = read(changed, start, SAMPLE + 1);
            for (int index = 0; index < Math.min(SAMPLE, changed.size() - start); index++) {
                if (part[index] != '\r' || part[index + 1] != '\n') {
                    out.write(part[index]);
                }
            }
        }
        out.flush();
        align(temporary, result);
    }

    /** Most programs do not change a CRLF that is there already. Its page is now too short, and is treated as unreadable. */
    private static void align(FileChannel shifted, FileChannel result) throws IOException {
        long lost = 0;
        long lastHeader = 2;
        for (long id = 0; id * PAGE - lost < shifted.size(); id++) {
            int shift = id < 2 ? -1 : shiftOf(shifted, id, id * PAGE - lost);
            for (long damaged = lastHeader; shift > 0 && damaged < id; damaged++) {
                byte[] block = new byte[PAGE];
                UnreadableBlocks.mark(ByteBuffer.wrap(block), 0);
                write(result, block, damaged);
            }
            lost += Math.max(0, shift);
            lastHeader = shift < 0 ? lastHeader : id;
            write(result, read(shifted, id * PAGE - lost, PAGE), id);
        }
    }

    /** How many bytes before {@code expected} the page begins; -1 if it has no header, as an overflow page or an unused one. */
    private static int shiftOf(FileChannel file, long id, long expected) throws IOException {
        byte[] around = read(file, expected - MOST_LOST_BYTES, MOST_LOST_BYTES + Page.HEADER);
        return IntStream.rangeClosed(0, MOST_LOST_BYTES)
                .filter(shift -> new Page(around, MOST_LOST_BYTES - shift).isTreePage(id))
                .findFirst()
                .orElse(-1);
    }

    private static byte[] read(SeekableByteChannel file, long start, int length) throws IOException {
        byte[] bytes = new byte[length];
        UnreadableBlocks.fill(file, ByteBuffer.wrap(bytes), start);
        return bytes;
    }

    private static void write(FileChannel file, byte[] page, long id) throws IOException {
        Channels.newOutputStream(file.position(id * PAGE)).write(page);
    }
}
