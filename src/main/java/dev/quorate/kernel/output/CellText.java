package dev.quorate.kernel.output;

import java.util.ArrayList;
import java.util.List;

/** The text of one cell, without control characters, in lines that a column may wrap further. */
record CellText(List<String> lines, Emphasis emphasis) {

    /** The width at which etcdctl's table library wraps cells. Longer words are not split. */
    private static final int ETCDCTL_WIDTH = 30;

    /** @param asEtcdctl whether to treat the text as one paragraph and wrap it as etcdctl's tables do */
    static CellText of(String text, Emphasis emphasis, boolean asEtcdctl) {
        String harmless = Visible.text(text).replace("\t", "    ");
        if (asEtcdctl) {
            return new CellText(filled(harmless), emphasis);
        }
        return new CellText(harmless.lines().toList(), emphasis);
    }

    int width() {
        return lines.stream().mapToInt(DisplayWidth::of).max().orElse(0);
    }

    /** The width of the longest part that must not be split. */
    int minWidth() {
        return lines.stream().mapToInt(Folding::minWidth).max().orElse(0);
    }

    /**
     * The lines, wrapped at {@code width}. If there are more than {@code max}, the rest is replaced by a line with
     * {@code ...}.
     */
    List<String> within(int width, int max) {
        List<String> broken = new ArrayList<>();
        for (String line : lines) {
            breakLine(line, width, broken, max);
            if (broken.size() > max) {
                broken.subList(max - 1, broken.size()).clear();
                broken.add(".".repeat(Math.min(3, width)));
                return broken;
            }
        }
        return broken;
    }

    private static List<String> filled(String text) {
        List<String> filled = new ArrayList<>();
        var line = new StringBuilder();
        for (String word : text.strip().split("\\s+")) {
            if (!line.isEmpty() && DisplayWidth.of(line.toString()) + 1 + DisplayWidth.of(word) > ETCDCTL_WIDTH) {
                filled.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        filled.add(line.toString());
        return filled;
    }

    private static void breakLine(String line, int width, List<String> broken, int max) {
        String rest = line;
        while (broken.size() <= max && DisplayWidth.of(rest) > width) {
            int end = Folding.endKeepingNames(rest, width);
            if (end == rest.length()) {
                break;
            }
            broken.add(rest.substring(0, end).stripTrailing());
            rest = rest.substring(end).stripLeading();
        }
        broken.add(rest);
    }
}
