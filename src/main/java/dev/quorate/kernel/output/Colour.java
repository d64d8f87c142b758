package dev.quorate.kernel.output;

/** The colours that the console uses. */
public enum Colour {
    RED(1, 196),
    GREEN(2, 28),
    YELLOW(3, 130),
    BLUE(4, 63),
    MAGENTA(5, 164),
    CYAN(6, 30);

    private final int basic;
    private final int extended;

    Colour(int basic, int extended) {
        this.basic = basic;
        this.extended = extended;
    }

    /** Its number among the colours of a terminal with {@code palette}. */
    public int index(Palette palette) {
        return palette == Palette.EXTENDED ? extended : basic;
    }
}
