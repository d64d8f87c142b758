package dev.quorate.kernel.output;

/** Takes a result line by line, bytes unchanged. */
@FunctionalInterface
public interface LineSink {

    /** Writes {@code bytes} as they are, with no line end. */
    void write(byte[] bytes);

    /** The release of etcdctl whose output format is used. */
    default Compat compat() {
        return Compat.AUTO;
    }

    /** Whether IDs in the {@code fields} format are written in hexadecimal, as etcdctl does since 3.6 with {@code --hex}. */
    default boolean hexIds() {
        return false;
    }

    /** Whether values may be decoded for a reader: at a terminal, if no format is chosen. */
    default boolean decodes() {
        return false;
    }

    default void line(byte[] bytes) {
        write(bytes);
        write(new byte[] {'\n'});
    }

    /**
     * Writes a key on a line. A terminal shows it as one would type it if it contains characters that cannot be displayed.
     */
    default void word(byte[] bytes) {
        line(bytes);
    }

    /** Writes a line that begins with + for an addition or - for a removal. A terminal may show it in colour. */
    default void change(String text) {
        line(MarkedLine.of(text, Emphasis.ofChange(text)));
    }

    /** Writes {@code text} with no line end. A terminal may show it in colour. */
    default void write(String text, Emphasis emphasis) {
        write(RawText.bytes(text));
    }

    default void words(MarkedLine line) {
        words(line.text());
    }

    /** Writes a line of prose, which a terminal wraps between words. */
    default void words(String text) {
        line(text);
    }

    default void line(String text) {
        line(RawText.bytes(text));
    }

    default void line(MarkedLine line) {
        line(line.text());
    }

    /** Writes a line formatted by {@link String#format(String, Object...)}. */
    default void line(String format, Object... arguments) {
        line(String.format(java.util.Locale.ROOT, format, arguments));
    }
}
