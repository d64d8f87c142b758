package dev.quorate.adapter.remote.ssh;

/** Writes any bytes as one line of ASCII that may stand between single quotes. */
final class PrintfFormat {

    private PrintfFormat() {}

    /** A format for which printf prints exactly {@code bytes}. */
    static String of(byte[] bytes) {
        var format = new StringBuilder();
        for (byte each : bytes) {
            if (each >= ' ' && each <= '~' && "'\\%-".indexOf(each) < 0) {
                format.append((char) each);
            } else {
                format.append('\\').append(each >> 6 & 3).append(each >> 3 & 7).append(each & 7);
            }
        }
        return format.toString();
    }
}
