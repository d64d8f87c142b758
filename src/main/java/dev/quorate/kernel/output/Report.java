package dev.quorate.kernel.output;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The form in which a person reads a report or a plan: a verdict, facts, labelled rows, and the next step.
 *
 * <pre>
 * prod is down: etcd2 and etcd3 have lost their data.
 *   Loses  writes that reached only etcd2 and etcd3
 * Next: recover force-new-cluster
 * </pre>
 *
 * <p>Parts are shown in the order in which they were added, and a part without text is skipped. Details are shown only with {@code
 * --full}. A loss, and a check that could not look, must never be added as a detail.
 */
public final class Report {

    /** The one label of advice. */
    public static final String NEXT = "Next: ";

    private sealed interface Part {}

    private record Text(MarkedLine line, boolean wraps) implements Part {}

    private record Row(String label, String text, Emphasis emphasis) implements Part {}

    private record Grid(Table table) implements Part {}

    private record Gap() implements Part {}

    private final List<Part> all = new ArrayList<>();
    private final List<Part> essential = new ArrayList<>();

    private Report() {}

    /** @param verdict the first line */
    public static Report of(String verdict) {
        return new Report().fact(verdict);
    }

    public static Report of(String verdict, Emphasis emphasis) {
        return new Report().fact(verdict, emphasis);
    }

    /** A report without a verdict, which continues another one. */
    public static Report empty() {
        return new Report();
    }

    public Report fact(String text) {
        return fact(text, Emphasis.NONE);
    }

    public Report fact(String text, Emphasis emphasis) {
        text.lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> add(new Text(MarkedLine.of(line, emphasis), true)));
        return this;
    }

    /** A fact of which only the beginning stands out, such as {@code warning:}. */
    public Report tagged(String tag, Emphasis emphasis, String text) {
        List<String> lines = (" " + text).lines().toList();
        add(new Text(new MarkedLine("", tag, lines.getFirst().stripTrailing(), emphasis), true));
        lines.stream().skip(1).forEach(this::fact);
        return this;
    }

    /** A line that is not wrapped on standard output, so that it can be copied. */
    public Report verbatim(String line) {
        return add(new Text(MarkedLine.plain(line), false));
    }

    /** @param label one or two words, the first with a capital; it is shown once for rows that follow each other */
    public Report row(String label, String text) {
        return rows(label, List.of(text));
    }

    /** Lines of a diff get their colours. */
    public Report rows(String label, List<String> texts) {
        return rows(label, texts, Emphasis.NONE);
    }

    public Report rows(String label, List<String> texts, Emphasis emphasis) {
        texts.stream()
                .flatMap(String::lines)
                .filter(line -> !line.isBlank())
                .forEach(line -> add(new Row(label, line, emphasis)));
        return this;
    }

    public Report table(Table table) {
        return add(new Grid(table));
    }

    /** An empty line, if something is shown before and after it. The rows between two gaps are aligned. */
    public Report gap() {
        return add(new Gap());
    }

    public Report next(String step) {
        return step.isBlank() ? this : fact(NEXT + step);
    }

    public Report nextCommand(String command) {
        return verbatim(NEXT + command);
    }

    public Report detail(String text) {
        return details(more -> more.fact(text));
    }

    /** Everything that {@code parts} adds is a detail. */
    public Report details(Consumer<Report> parts) {
        var more = new Report();
        parts.accept(more);
        all.addAll(more.all);
        return this;
    }

    /** Everything that {@code parts} adds stands for details, and is omitted when those are shown. */
    public Report summary(Consumer<Report> parts) {
        var less = new Report();
        parts.accept(less);
        essential.addAll(less.essential);
        return this;
    }

    public Report append(Report other) {
        all.addAll(other.all);
        essential.addAll(other.essential);
        return this;
    }

    private Report add(Part part) {
        all.add(part);
        essential.add(part);
        return this;
    }

    /** The lines, not wrapped. */
    public List<String> lines(boolean full) {
        return markedLines(full).stream().map(MarkedLine::text).toList();
    }

    /** The same lines, with what stands out in them. */
    public List<MarkedLine> markedLines(boolean full) {
        var text = new StringBuilder();
        Map<String, MarkedLine> marked = new HashMap<>();
        LineSink collector = new LineSink() {
            @Override
            public void write(byte[] bytes) {
                text.append(RawText.of(bytes));
            }

            @Override
            public void words(MarkedLine line) {
                marked.put(line.text(), line);
                line(line);
            }
        };
        write(collector, full ? Surface.PIPE.inFull() : Surface.PIPE);
        return text.toString()
                .lines()
                .map(line -> marked.getOrDefault(line, MarkedLine.plain(line)))
                .toList();
    }

    void write(LineSink out, Surface surface) {
        List<List<Part>> blocks = blocks(surface.full() ? all : essential);
        for (int index = 0; index < blocks.size(); index++) {
            if (index > 0) {
                out.line("");
            }
            write(blocks.get(index), out, surface);
        }
    }

    private static List<List<Part>> blocks(List<Part> parts) {
        List<List<Part>> blocks = new ArrayList<>(List.of(new ArrayList<>()));
        for (Part part : parts) {
            if (part instanceof Gap) {
                blocks.add(new ArrayList<>());
            } else {
                blocks.getLast().add(part);
            }
        }
        blocks.removeIf(List::isEmpty);
        return blocks;
    }

    private static void write(List<Part> block, LineSink out, Surface surface) {
        int width = block.stream()
                .mapToInt(part -> part instanceof Row row ? row.label().length() : 0)
                .max()
                .orElse(0);
        String previous = "";
        for (Part part : block) {
            switch (part) {
                case Text text when text.wraps() -> out.words(text.line());
                case Text text -> out.line(text.line());
                case Row row -> {
                    String label = row.label().equals(previous) ? "" : row.label();
                    String lead = "  " + label + " ".repeat(width - label.length() + 2);
                    out.words(
                            row.emphasis() == Emphasis.NONE
                                    ? new MarkedLine(lead, row.text(), "", Emphasis.ofChange(row.text()))
                                    : MarkedLine.of(lead + row.text(), row.emphasis()));
                }
                case Grid grid -> new TableRenderer(out, surface, TableBorder.of(out.compat())).write(grid.table());
                case Gap _ -> out.line("");
            }
            previous = part instanceof Row row ? row.label() : "";
        }
    }
}
