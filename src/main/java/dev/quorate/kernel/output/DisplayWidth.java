package dev.quorate.kernel.output;

import org.jline.utils.WCWidth;

/** How many columns text takes on a terminal, by the tables that the line editor uses. */
public final class DisplayWidth {

    private static final int SOFT_HYPHEN = 0xad;
    private static final int FIRST_COMBINING_MARK = 0x300;

    private DisplayWidth() {}

    public static int of(String text) {
        return text.codePoints().map(DisplayWidth::of).sum();
    }

    static int of(int codePoint) {
        // Latin text does not load the tables. Control characters, for which they have no width, count as one column.
        if (codePoint < FIRST_COMBINING_MARK) {
            return codePoint == SOFT_HYPHEN ? 0 : 1;
        }
        // A flag is a pair of regional indicators, and takes two columns in all.
        return WCWidth.isRegionalIndicator(codePoint) ? 1 : WCWidth.wcwidth(codePoint);
    }
}
