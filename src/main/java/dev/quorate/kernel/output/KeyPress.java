package dev.quorate.kernel.output;

/**
 * A key that was pressed in a live view.
 *
 * @param name the character that it types, or the name of one of the constants
 */
public record KeyPress(String name) {

    public static final KeyPress UP = new KeyPress("up");
    public static final KeyPress DOWN = new KeyPress("down");
    public static final KeyPress LEFT = new KeyPress("left");
    public static final KeyPress RIGHT = new KeyPress("right");
    public static final KeyPress ENTER = new KeyPress("enter");
    public static final KeyPress ESCAPE = new KeyPress("escape");

    /** Any other key that types no character. */
    public static final KeyPress OTHER = new KeyPress("other");
}
