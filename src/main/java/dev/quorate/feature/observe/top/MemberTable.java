package dev.quorate.feature.observe.top;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.StyledLine;
import dev.quorate.kernel.output.Visible;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The members as a table that fits the screen. */
final class MemberTable {

    private static final int BAR_WIDTH = 10;
    private static final int NARROW_BAR_WIDTH = 4;
    private static final int NARROW = 100;
    private static final int MAX_NAME_LENGTH = 24;
    private static final Set<TopColumn> AT_LEFT =
            EnumSet.of(TopColumn.NAME, TopColumn.ROLE, TopColumn.VERSION, TopColumn.LATENCY, TopColumn.DATABASE);

    private final boolean unicode;
    private final int barWidth;
    private final List<Map<TopColumn, StyledLine>> rows;
    private final Map<TopColumn, Integer> widths = new EnumMap<>(TopColumn.class);
    private final Set<TopColumn> warning = EnumSet.noneOf(TopColumn.class);
    private final List<TopColumn> columns;

    MemberTable(List<MemberReading> members, int width, boolean unicode) {
        this.unicode = unicode;
        this.barWidth = width < NARROW ? NARROW_BAR_WIDTH : BAR_WIDTH;
        this.rows = members.stream().map(this::cells).toList();
        for (TopColumn column : TopColumn.values()) {
            widths.put(column, widest(column));
        }
        List<TopColumn> fitting = new ArrayList<>(List.of(TopColumn.values()));
        for (TopColumn expendable : expendableFirst()) {
            if (fitting.stream().mapToInt(column -> width(column) + 1).sum() - 1 > width) {
                fitting.remove(expendable);
            }
        }
        this.columns = List.copyOf(fitting);
    }

    /** Columns with a warning are left out last. */
    private List<TopColumn> expendableFirst() {
        return TopColumn.expendableFirst().stream()
                .sorted(Comparator.comparing(warning::contains))
                .toList();
    }

    /** The columns for which there is room. */
    List<TopColumn> columns() {
        return columns;
    }

    private Map<TopColumn, StyledLine> cells(MemberReading member) {
        Map<TopColumn, StyledLine> cells = new EnumMap<>(TopColumn.class);
        for (TopColumn column : TopColumn.values()) {
            cells.put(column, cell(column, member));
        }
        return cells;
    }

    private int widest(TopColumn column) {
        int width =
                rows.stream().mapToInt(row -> cell(row, column).width()).max().orElse(0);
        return Math.max(width, column.title().length());
    }

    private static StyledLine cell(Map<TopColumn, StyledLine> row, TopColumn column) {
        return row.getOrDefault(column, StyledLine.EMPTY);
    }

    private int width(TopColumn column) {
        return widths.getOrDefault(column, 0);
    }

    private StyledLine cell(TopColumn column, MemberReading member) {
        TopCell cell = column.of(member);
        if (!column.sign(cell).isEmpty()) {
            warning.add(column);
        }
        if (column == TopColumn.DATABASE && member.full().isPresent()) {
            return bar(member).and(" %4s".formatted(cell.text() + column.sign(cell)), cell.emphasis());
        }
        if (column == TopColumn.LATENCY && !member.latencies().isEmpty()) {
            return StyledLine.of(Sparkline.of(member.latencies(), barWidth, unicode))
                    .and(" %6s".formatted(cell.text() + column.sign(cell)), cell.emphasis());
        }
        return StyledLine.of(
                column == TopColumn.NAME ? shortened(cell.text()) : cell.text() + column.sign(cell), cell.emphasis());
    }

    private static String shortened(String name) {
        return Excerpt.within(Visible.line(name), MAX_NAME_LENGTH);
    }

    /** The quota as a bar: what is in use, what a defragmentation would free, and what is left. */
    private StyledLine bar(MemberReading member) {
        int full = length(member.full().orElse(0.0));
        int used = Math.min(full, length(member.inUse().orElse(0.0)));
        String bar = (unicode ? "█" : "#").repeat(used)
                + (unicode ? "▒" : "=").repeat(full - used)
                + (unicode ? "·" : ".").repeat(barWidth - full);
        return StyledLine.of(bar, TopColumn.DATABASE.of(member).emphasis());
    }

    private int length(double share) {
        return Math.clamp(Math.round(share * barWidth), 0, barWidth);
    }

    StyledLine headings(TopColumn sorted) {
        StyledLine line = StyledLine.EMPTY;
        for (TopColumn column : columns) {
            StyledLine title = StyledLine.of(column.title(), column == sorted ? Emphasis.MARKED : Emphasis.HEADING);
            line = add(line, column, title);
        }
        return line;
    }

    /** @param index of the member in the list that the table was made of */
    StyledLine row(int index) {
        StyledLine line = StyledLine.EMPTY;
        for (TopColumn column : columns) {
            line = add(line, column, cell(rows.get(index), column));
        }
        return line;
    }

    /** Adds a cell. Text and bars begin at the left of their column, and numbers end at the right. */
    private StyledLine add(StyledLine line, TopColumn column, StyledLine cell) {
        StyledLine space = StyledLine.of(" ".repeat(Math.max(0, width(column) - cell.width())));
        StyledLine before = line.parts().isEmpty() ? line : line.and(" ", Emphasis.NONE);
        return AT_LEFT.contains(column)
                ? before.and(cell).and(space)
                : before.and(space).and(cell);
    }

    /** Draws latencies as a row of bars. The scale is fixed, so that members can be compared: each level is three times slower. */
    private static final class Sparkline {

        private static final String BARS = "▁▂▃▄▅▆▇";
        private static final String ASCII_BARS = "_.-=+*#";

        /** @param latencies oldest first, empty where there was no answer; only the last {@code width} are drawn */
        static String of(List<Optional<Duration>> latencies, int width, boolean unicode) {
            String bars = unicode ? BARS : ASCII_BARS;
            StringBuilder line = new StringBuilder(" ".repeat(width));
            latencies.forEach(latency ->
                    line.append(latency.map(time -> bars.charAt(level(time))).orElse('x')));
            return line.substring(line.length() - width);
        }

        private static int level(Duration time) {
            return (int) Math.clamp(Math.log(time.toNanos() / 1e6) / Math.log(3), 0, BARS.length() - 1);
        }
    }
}
