package dev.quorate.base.failure;

/** The beginning of outside text that may be too long for a message or a column. Three dots stand for the rest. */
public final class Excerpt {

    private static final String REST = "...";

    private Excerpt() {}

    /** At most {@code longest} characters, before the dots. */
    public static String of(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int end = longest > 0 && Character.isHighSurrogate(text.charAt(longest - 1)) ? longest - 1 : longest;
        return text.substring(0, end) + REST;
    }

    /** At most {@code width} characters, with the dots. */
    public static String within(String text, int width) {
        return text.length() <= width ? text : of(text, width - REST.length());
    }
}
