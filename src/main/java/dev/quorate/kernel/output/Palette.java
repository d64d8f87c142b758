package dev.quorate.kernel.output;

import java.util.Map;

/** The colours that a terminal has and its owner wants. */
public enum Palette {
    NONE,
    /** The eight colours of the terminal's theme. By default, yellow and cyan are hard to read on white, and blue on black. */
    BASIC,
    /** Those of xterm's 256 colours that have a contrast of about 4:1 or more (WCAG 2) on both white and black. */
    EXTENDED;

    /** For a process at a terminal, by {@code TERM} and {@code NO_COLOR}. */
    public static Palette of(Map<String, String> environment) {
        String terminal = environment.getOrDefault("TERM", "dumb");
        if (terminal.startsWith("dumb")
                || !environment.getOrDefault("NO_COLOR", "").isEmpty()) {
            return NONE;
        }
        return terminal.matches(".*(256color|kitty|ghostty)|alacritty|foot") ? EXTENDED : BASIC;
    }

    /** {@code text}, which must have no control characters, between the escape sequences for {@code emphasis}. */
    String paint(String text, Emphasis emphasis) {
        if (this == NONE || text.isEmpty()) {
            return text;
        }
        String style = (emphasis.bold() ? "\u001b[1m" : "")
                + emphasis.colour().map(this::select).orElse("");
        return style.isEmpty() ? text : style + text + "\u001b[0m";
    }

    private String select(Colour colour) {
        return switch (this) {
            case NONE -> "";
            case BASIC -> "\u001b[3" + colour.index(this) + "m";
            case EXTENDED -> "\u001b[38;5;" + colour.index(this) + "m";
        };
    }
}
