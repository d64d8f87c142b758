package dev.quorate.model.spec.source;

import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.source.TableColumns.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads members from a table with a header, whose columns can be in any order. */
final class HeadedTable {

    private static final int MAX_COLUMNS = 1_000;

    /** A line that is drawn between rows, or a row without values. */
    private static final Pattern NO_ROW = Pattern.compile("[-+=:|,;\"\\s]*+");

    /** Headings after which the columns are not those of a table without a header. */
    private static final Set<TableHeading> DECISIVE =
            Set.of(TableHeading.PRIVATE, TableHeading.PUBLIC, TableHeading.ZONE);

    /** @param number of its line, from 1 */
    private record Row(int number, String text, List<String> cells) {}

    private final TableCells form;
    private final List<String> headings;
    private final List<NodeSpec> members = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    private HeadedTable(TableCells form, List<String> headings) {
        this.form = form;
        this.headings = headings;
    }

    /** The table below {@code line}, if that is a header. One in a comment counts only if the order of columns depends on it. */
    static Optional<HeadedTable> under(String line) {
        String text = TableCells.withoutComment(line);
        if (!text.isBlank()) {
            return of(text);
        }
        return of(line.replaceFirst("#", " ")).filter(table -> {
            List<TableHeading> kinds = table.kinds();
            return !kinds.contains(TableHeading.OTHER) && kinds.stream().anyMatch(DECISIVE::contains);
        });
    }

    private static Optional<HeadedTable> of(String header) {
        TableCells form = TableCells.of(header);
        if (form.starts().size() > MAX_COLUMNS) {
            return Optional.empty();
        }
        return Optional.of(new HeadedTable(form, form.split(header))).filter(HeadedTable::isHeader);
    }

    private List<TableHeading> kinds() {
        return headings.stream().map(TableHeading::of).toList();
    }

    private boolean isHeader() {
        if (headings.size() < 2
                || headings.size() > MAX_COLUMNS
                || headings.stream().anyMatch(TableColumns::isIpAddress)) {
            return false;
        }
        long known = kinds().stream().filter(kind -> kind != TableHeading.OTHER).count();
        boolean separated = form.starts().isEmpty();
        return known >= 2 && (separated || known * 3 >= headings.size())
                || known == 1
                        && separated
                        && kinds().stream().anyMatch(kind -> kind == TableHeading.ADDRESS || DECISIVE.contains(kind))
                || headings.getFirst().equalsIgnoreCase("name");
    }

    /** @param header the index of the header in {@code lines} */
    Imported read(List<String> lines, int header) {
        List<Row> rows = rows(lines, header + 1);
        var columns = new TableColumns(
                headings, rows.stream().filter(this::fits).map(Row::cells).toList());
        if (columns.missing().isPresent()) {
            return withoutColumn(
                    rows,
                    "line " + (header + 1) + " has no column for "
                            + columns.missing().get());
        }
        for (Row row : rows) {
            if (fits(row)) {
                take(row, columns);
            } else if (columns.areDefault()) {
                HostTable.take(row.text(), row.number(), members, mistakes, dropped);
            } else {
                leaveOut(row, "it has " + row.cells().size() + " columns, but the header has " + headings.size());
            }
        }
        return new Imported(members, mistakes, columns.notes(), dropped);
    }

    /** Rows that are written in another way than a header {@code name address [host]} are still read by position. */
    private Imported withoutColumn(List<Row> rows, String mistake) {
        List<String> sample = headings.stream().map(_ -> "a.b").toList();
        if (rows.stream().noneMatch(this::fits) && new TableColumns(headings, List.of(sample)).areDefault()) {
            rows.forEach(row -> HostTable.take(row.text(), row.number(), members, mistakes, dropped));
            return new Imported(members, mistakes, List.of(), dropped);
        }
        return new Imported(List.of(), List.of(mistake + "; use the headings name, address, host and zone"));
    }

    private List<Row> rows(List<String> lines, int first) {
        List<Row> rows = new ArrayList<>();
        for (int index = first; index < lines.size(); index++) {
            int number = index + 1;
            int last = lastLine(lines, index);
            String text = last == index
                    ? TableCells.withoutComment(lines.get(index))
                    : String.join(" ", lines.subList(index, last + 1));
            index = last;
            List<String> cells = NO_ROW.matcher(text).matches() ? headings : form.split(text);
            if (!cells.equals(headings)) {
                rows.add(new Row(number, text, cells));
            }
        }
        return rows;
    }

    /** The last line of the row that begins at {@code index}: a cell in quotes can have line ends. */
    private int lastLine(List<String> lines, int index) {
        String line = TableCells.withoutComment(lines.get(index));
        int quote = line.lastIndexOf('"');
        if (!hasOpenQuote(line) || quote > 0 && line.charAt(quote - 1) != form.separator()) {
            return index;
        }
        return IntStream.range(index + 1, lines.size())
                .filter(next -> hasOpenQuote(lines.get(next)))
                .findFirst()
                .orElse(index);
    }

    private static boolean hasOpenQuote(String line) {
        return line.chars().filter(character -> character == '"').count() % 2 == 1;
    }

    /** Whether it is certain which column each cell belongs to. */
    private boolean fits(Row row) {
        List<String> cells = row.cells();
        return cells.size() >= headings.size()
                ? cells.stream().skip(headings.size()).allMatch(String::isEmpty)
                : form.marksEmptyCells(row.text());
    }

    private void take(Row row, TableColumns columns) {
        Optional<String> name = columns.cell(row.cells(), Use.NAME);
        Optional<String> address = columns.cell(row.cells(), Use.ADDRESS);
        Optional<String> port = columns.cell(row.cells(), Use.PORT);
        Optional<String> user = columns.cell(row.cells(), Use.USER);
        if (name.filter(ValidMembers::isName).isEmpty()) {
            leaveOut(row, invalid(columns.heading(Use.NAME), name, "a valid member name"));
        } else if (address.filter(HostTable::isFullAddress).isEmpty()) {
            leaveOut(
                    row, invalid(columns.heading(Use.ADDRESS), address, "an IP address or a fully qualified DNS name"));
        } else if (port.isPresent() && ValidMembers.port(port.get()).isEmpty()) {
            leaveOut(row, invalid(columns.heading(Use.PORT), port, "a valid port"));
        } else if (user.isPresent() && !user.get().matches(SshSpec.USER_NAME)) {
            leaveOut(row, invalid(columns.heading(Use.USER), user, "a valid user name"));
        } else {
            members.add(member(name.orElseThrow(), address.orElseThrow(), row.cells(), columns));
        }
    }

    private static NodeSpec member(String name, String address, List<String> cells, TableColumns columns) {
        var ssh = new SshSpec(
                columns.cell(cells, Use.USER),
                columns.cell(cells, Use.PORT).map(ValidMembers::port).orElseGet(OptionalInt::empty),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return new NodeSpec(
                name, address, columns.cell(cells, Use.HOST), List.of(), List.of(), columns.cell(cells, Use.ZONE), ssh);
    }

    private static String invalid(String heading, Optional<String> cell, String wanted) {
        return heading
                + cell.map(text -> " has \"" + ValidMembers.shortened(text) + "\", which is not " + wanted)
                        .orElse(" is empty");
    }

    private void leaveOut(Row row, String why) {
        mistakes.add("line " + row.number() + " was skipped: " + why);
        // A footer, such as "(3 rows)", has neither all cells nor an address.
        if (fits(row) || HostTable.namesHost(HostTable.words(row.text()))) {
            dropped.add(mistakes.getLast());
        }
    }
}
