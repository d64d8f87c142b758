package dev.quorate.kernel.output;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The lines between the cells of a table. */
enum TableBorder {
    ASCII("|", "-", "+++", "+++", "+++"),
    /** As etcdctl draws them since 3.7. */
    BOX("│", "─", "┌┬┐", "├┼┤", "└┴┘");

    private final String vertical;
    private final String horizontal;
    private final String above;
    private final String within;
    private final String below;

    TableBorder(String vertical, String horizontal, String above, String within, String below) {
        this.vertical = vertical;
        this.horizontal = horizontal;
        this.above = above;
        this.within = within;
        this.below = below;
    }

    static TableBorder of(Compat compat) {
        return compat.since(Compat.V3_7) ? BOX : ASCII;
    }

    String vertical() {
        return vertical;
    }

    String above(int[] widths) {
        return rule(above, widths);
    }

    String within(int[] widths) {
        return rule(within, widths);
    }

    String below(int[] widths) {
        return rule(below, widths);
    }

    /** @param corners the left corner, the junction between columns and the right corner */
    private String rule(String corners, int[] widths) {
        return Arrays.stream(widths)
                .mapToObj(width -> horizontal.repeat(width + 2))
                .collect(Collectors.joining(corners.substring(1, 2), corners.substring(0, 1), corners.substring(2)));
    }
}
