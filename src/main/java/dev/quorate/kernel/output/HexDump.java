package dev.quorate.kernel.output;

import java.util.HexFormat;

/** Shows binary data to a reader, in the layout of {@code hexdump -C}. */
public final class HexDump {

    private static final int BYTES_PER_ROW = 16;
    private static final int MAX_BYTES = 256;

    /** Control characters from BEL on, such as tab and escape, also occur in text. */
    private static final int FIRST_TEXT_CHARACTER = 7;

    private HexDump() {}

    /** Whether {@code bytes} are not UTF-8, or contain a control character that text does not use. */
    public static boolean isBinary(byte[] bytes) {
        int offset = 0;
        while (offset < bytes.length) {
            int codePoint = Utf8.decode(bytes, offset);
            if (codePoint == Utf8.INVALID || codePoint < FIRST_TEXT_CHARACTER) {
                return true;
            }
            offset += Utf8.length(codePoint);
        }
        return false;
    }

    /** Writes the size of {@code bytes}, and a dump of the first of them. */
    public static void write(byte[] bytes, LineSink out) {
        out.line("(binary value, %,d %s)", bytes.length, bytes.length == 1 ? "byte" : "bytes");
        for (int start = 0; start < Math.min(bytes.length, MAX_BYTES); start += BYTES_PER_ROW) {
            int end = Math.min(bytes.length, start + BYTES_PER_ROW);
            StringBuilder text = new StringBuilder();
            for (int index = start; index < end; index++) {
                text.append(bytes[index] >= ' ' && bytes[index] <= '~' ? (char) bytes[index] : '.');
            }
            out.line("%08x  %-47s  |%s|", start, HexFormat.ofDelimiter(" ").formatHex(bytes, start, end), text);
        }
        if (bytes.length > MAX_BYTES) {
            out.line("(the first %d bytes are shown; add --hex to see all of them)", MAX_BYTES);
        }
    }
}
