package dev.quorate.model.spec.file;

import dev.quorate.base.files.TextFile;

/** Decodes files that may contain anything as text. */
public final class FileText {

    private static final char REPLACEMENT = '\uFFFD';

    private FileText() {}

    /**
     * Decodes {@code bytes} as {@link TextFile} does. Invalid bytes and characters that YAML does not allow become {@code U+FFFD}. Each
     * character is replaced by exactly one, so positions do not change.
     */
    public static String of(byte[] bytes) {
        String text = TextFile.decode(bytes);
        StringBuilder clean = new StringBuilder(text.length());
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            clean.append(allowed(character) ? character : REPLACEMENT);
        }
        return clean.toString();
    }

    private static boolean allowed(char character) {
        if (character == '\n' || character == '\r' || character == '\t' || Character.isSurrogate(character)) {
            return true;
        }
        return !Character.isISOControl(character) && character < '\uFFFE';
    }
}
