package dev.quorate.model.spec.source;

import dev.quorate.model.spec.file.MemberAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides what each column of a table is taken for: by its heading, and by its cells where the heading does not say. */
final class TableColumns {

    /** What a column can be taken for. */
    enum Use {
        NAME("the name"),
        ADDRESS("the address for cluster traffic"),
        HOST("the SSH host"),
        ZONE("the zone"),
        USER("the SSH user"),
        PORT("the SSH port");

        private final String shown;

        Use(String shown) {
            this.shown = shown;
        }
    }

    private static final int MAX_NAMED = 20;
    private static final Pattern NO_VALUE = Pattern.compile("(?i)-+|n/a|<?none>?|null");

    private final List<String> headings;
    private final List<TableHeading> kinds;
    private final List<List<String>> rows;
    private final Map<Use, Integer> columns = new EnumMap<>(Use.class);

    TableColumns(List<String> headings, List<List<String>> rows) {
        this.headings = headings;
        this.kinds = headings.stream().map(TableHeading::of).toList();
        this.rows = rows;
        takeName();
        takeAddress();
        take(Use.HOST, TableHeading.SSH_HOST, TableHeading.PUBLIC, TableHeading.HOST);
        takeOnly(Use.HOST, TableHeading.ADDRESS, _ -> true);
        take(Use.ZONE, TableHeading.ZONE, TableHeading.SITE);
        take(Use.USER, TableHeading.SSH_USER);
        take(Use.PORT, TableHeading.SSH_PORT);
        if (!rows.isEmpty()) {
            takeEmpty(Use.NAME, TableHeading.NAME);
            takeEmpty(Use.ADDRESS, TableHeading.PRIVATE, TableHeading.ADDRESS, TableHeading.PUBLIC);
        }
    }

    /** If no other column can replace an empty one, each row is reported as empty there. */
    private void takeEmpty(Use use, TableHeading... wanted) {
        Arrays.stream(wanted)
                .map(kinds::indexOf)
                .filter(column -> column >= 0 && !columns.containsValue(column))
                .findFirst()
                .ifPresent(column -> columns.putIfAbsent(use, column));
    }

    private void takeName() {
        take(Use.NAME, TableHeading.NAME, TableHeading.HOST);
        if (kinds.getFirst() == TableHeading.OTHER) {
            columns.putIfAbsent(Use.NAME, 0);
        }
    }

    /** A public address is the last choice, because etcd listens on this one. */
    private void takeAddress() {
        take(Use.ADDRESS, TableHeading.PRIVATE);
        takeOnly(Use.ADDRESS, TableHeading.ADDRESS, TableColumns::isPrivate);
        take(Use.ADDRESS, TableHeading.ADDRESS);
        takeOnly(Use.ADDRESS, TableHeading.OTHER, TableColumns::isPrivate);
        take(Use.ADDRESS, TableHeading.HOST, TableHeading.SSH_HOST);
        takeOnly(Use.ADDRESS, TableHeading.OTHER, TableColumns::isIpAddress);
        take(Use.ADDRESS, TableHeading.PUBLIC);
        if (kinds.size() > 1 && kinds.get(1) == TableHeading.OTHER && !columns.containsValue(1)) {
            columns.putIfAbsent(Use.ADDRESS, 1);
        }
    }

    /** Takes the first column of the first of {@code wanted} that there is. */
    private void take(Use use, TableHeading... wanted) {
        Arrays.stream(wanted)
                .flatMap(kind -> free(kind).stream())
                .findFirst()
                .ifPresent(column -> columns.putIfAbsent(use, column));
    }

    /** Takes the column of {@code kind} whose cells all fit, unless there are several. */
    private void takeOnly(Use use, TableHeading kind, Predicate<String> fits) {
        if (columns.containsKey(use)) {
            return;
        }
        List<Integer> fitting = free(kind).stream()
                .filter(column -> values(column).allMatch(fits))
                .toList();
        if (fitting.size() == 1) {
            columns.put(use, fitting.getFirst());
        }
    }

    /** The columns of {@code kind} that are not taken yet and not empty. */
    private List<Integer> free(TableHeading kind) {
        return IntStream.range(0, kinds.size())
                .filter(column -> kinds.get(column) == kind && !columns.containsValue(column))
                .filter(column -> values(column).findAny().isPresent())
                .boxed()
                .toList();
    }

    private Stream<String> values(int column) {
        return rows.stream().flatMap(row -> value(row, column).stream());
    }

    private static Optional<String> value(List<String> row, int column) {
        return Optional.of(column < row.size() ? row.get(column) : "")
                .filter(cell -> !cell.isEmpty() && !NO_VALUE.matcher(cell).matches())
                .map(ValidMembers::withoutMask);
    }

    static boolean isIpAddress(String text) {
        return ValidMembers.isAddress(text) && !new MemberAddress(text).isName();
    }

    /** Whether {@code text} is an IP address that the internet does not reach. */
    static boolean isPrivate(String text) {
        return isIpAddress(text)
                && text.matches(
                        "(?i)(10|127|192\\.168|172\\.(1[6-9]|2\\d|3[01])|100\\.(6[4-9]|[7-9]\\d|1[01]\\d|12[0-7]))\\..*|f[cd]..:.*");
    }

    Optional<String> cell(List<String> row, Use use) {
        return Optional.ofNullable(columns.get(use)).flatMap(column -> value(row, column));
    }

    /** What a member needs, and no column has. */
    Optional<String> missing() {
        return Stream.of(Use.NAME, Use.ADDRESS)
                .filter(use -> !columns.containsKey(use))
                .map(use -> use.shown)
                .findFirst();
    }

    /** Whether the columns are {@code NAME ADDRESS [HOST]}, as in a table without a header. */
    boolean areDefault() {
        return kinds.size() <= 3
                && IntStream.range(0, kinds.size())
                        .allMatch(column -> Integer.valueOf(column).equals(columns.get(Use.values()[column])));
    }

    String heading(Use use) {
        return shown(columns.getOrDefault(use, 0));
    }

    private String shown(int column) {
        return headings.get(column).isEmpty()
                ? "column " + (column + 1)
                : '"' + ValidMembers.shortened(headings.get(column)) + '"';
    }

    /** What each column was taken for, and which were left out. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        columns.forEach((use, column) -> notes.add(shown(column) + " is used as " + use.shown));
        List<String> others = IntStream.range(0, kinds.size())
                .filter(column -> !columns.containsValue(column))
                .filter(column -> !headings.get(column).isEmpty()
                        || values(column).findAny().isPresent())
                .mapToObj(this::shown)
                .toList();
        if (!others.isEmpty()) {
            notes.add("ignored columns: " + others.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                    + (others.size() > MAX_NAMED ? " and " + (others.size() - MAX_NAMED) + " more" : ""));
        }
        if (kinds.get(columns.getOrDefault(Use.ADDRESS, 0)) == TableHeading.PUBLIC) {
            notes.add("Warning: etcd will listen on public addresses; to use private addresses, add a column"
                    + " named private_ip");
        }
        return notes;
    }
}
