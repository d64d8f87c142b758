package dev.quorate.base.failure;

/** The beginning of outside text that may be too long for a message or a column. Three dots stand for the rest. */
public final class Excerpt {

    private static final String REST = "...";

    private Excerpt() {}

    /** At most {@code maxLength} characters, before the dots. */
    public static String of(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = maxLength > 0 && Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength;
        return text.substring(0, end) + REST;
    }

    /** At most {@code width} characters, with the dots. */
    public static String within(String text, int width) {
        return text.length() <= width ? text : of(text, width - REST.length());
    }
}
