package dev.quorate.kernel.output;

/** Writes names and messages from clusters and hosts into Markdown. */
public final class Markdown {

    private Markdown() {}

    /** {@code text} on one line, so that it cannot become a link, an image, HTML or another cell of a table. */
    public static String text(String text) {
        return Visible.line(text).replaceAll("[\\\\`*_\\[\\]<>&#~|]", "\\\\$0");
    }
}
