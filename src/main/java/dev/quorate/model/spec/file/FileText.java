package dev.quorate.model.spec.file;

import dev.quorate.base.files.TextFile;

/** Decodes files that may contain anything as text. */
public final class FileText {

    private static final char REPLACEMENT = '\uFFFD';

    private static final int BEGINNING = 1 << 20;

    private FileText() {}

    /**
     * Decodes {@code bytes} as {@link TextFile} does. Invalid bytes and characters that YAML does not allow become {@code U+FFFD}. Each
     * character is replaced by exactly one, so positions do not change.
     */
    public static String of(byte[] bytes) {
        char[] text = TextFile.decode(bytes).toCharArray();
        for (int index = 0; index < text.length; index++) {
            if (!allowed(text[index])) {
                text[index] = REPLACEMENT;
            }
        }
        return new String(text);
    }

    /** The lines in the first MiB of {@code text}. A format is recognized by them, so that the time does not grow with the file. */
    public static String beginning(String text) {
        if (text.length() <= BEGINNING) {
            return text;
        }
        int end = text.lastIndexOf('\n', BEGINNING);
        return text.substring(0, end < 0 ? BEGINNING : end + 1);
    }

    private static boolean allowed(char character) {
        if (character == '\n' || character == '\r' || character == '\t' || Character.isSurrogate(character)) {
            return true;
        }
        return !Character.isISOControl(character) && character < '\uFFFE';
    }
}
