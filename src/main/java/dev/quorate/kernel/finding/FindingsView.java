package dev.quorate.kernel.finding;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.FoldedView;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints the findings of checks.
 *
 * @param file that was checked; empty if it was not a file. Plain lines begin with the position in the file, as
 *     compiler messages do, so that editors can jump there
 * @param findings in the order they are shown
 * @param textIfEmpty message if there are no findings
 * @param ids the ID of each finding, in the same order; empty if the findings have no IDs
 */
public record FindingsView(String file, List<Finding> findings, String textIfEmpty, List<String> ids)
        implements Foldable {

    public FindingsView {
        findings = List.copyOf(findings);
        ids = List.copyOf(ids);
    }

    public FindingsView(String file, List<Finding> findings, String textIfEmpty) {
        this(file, findings, textIfEmpty, List.of());
    }

    public FindingsView(List<Finding> findings, String textIfEmpty) {
        this("", findings, textIfEmpty);
    }

    public FindingsView withIds(List<String> inOrder) {
        return new FindingsView(file, findings, textIfEmpty, inOrder);
    }

    private Optional<String> id(int index) {
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.get(index));
    }

    private <T> List<T> each(BiFunction<Finding, Optional<String>, T> form) {
        return IntStream.range(0, findings.size())
                .mapToObj(index -> form.apply(findings.get(index), id(index)))
                .toList();
    }

    /** @throws OperatorException if something must be fixed, so that scripts stop */
    public void requireNoBlocker() {
        long blockers = count(Severity.BLOCKER);
        if (blockers > 0) {
            String count = blockers + (blockers == 1 ? " finding" : " findings");
            throw file.isEmpty()
                    ? OperatorException.of(ExitCode.ERROR, count + " must be fixed")
                    : OperatorException.of(ExitCode.INVALID_INPUT, count + " in " + file + " must be fixed");
        }
    }

    /** {@code 1 blocker, 2 warnings}, without severities that do not occur. */
    public String summary() {
        List<String> counts = new ArrayList<>();
        for (Severity severity : List.of(Severity.BLOCKER, Severity.WARNING, Severity.NOTE)) {
            long count = count(severity);
            if (count > 0) {
                counts.add(count + " " + severity.word() + (count == 1 ? "" : "s"));
            }
        }
        String text = String.join(", ", counts);
        return counts.isEmpty() ? textIfEmpty : text + (file.isEmpty() ? "" : " in " + file);
    }

    private long count(Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields();
        if (!file.isEmpty()) {
            fields.put("file", file);
        }
        return fields.put("findings", findingsTree()).build();
    }

    /** Only the findings, for a view that shows more than these. */
    public Tree findingsTree() {
        return Tree.array(each(FindingsView::tree));
    }

    private static Tree tree(Finding finding, Optional<String> id) {
        Tree.Builder fields = Tree.fields().put("severity", finding.severity().word());
        switch (finding.location()) {
            case Position position -> fields.put("line", position.line()).put("column", position.column());
            case Location.Named named -> {
                if (!named.name().isEmpty()) {
                    fields.put("where", named.name());
                }
            }
        }
        fields.put("finding", finding.message()).put("remedy", finding.remedy());
        id.ifPresent(word -> fields.put("id", word));
        return fields.build();
    }

    @Override
    public Table table() {
        boolean located =
                findings.stream().anyMatch(finding -> !finding.location().equals(Location.NONE));
        List<String> columns =
                located ? List.of("severity", "where", "finding", "remedy") : List.of("severity", "finding", "remedy");
        Table table = Table.leftAligned(
                withId(columns, id(0).map(_ -> "id")), each((finding, id) -> withId(cells(finding, located), id)));
        return file.isEmpty() && !findings.isEmpty() ? table : table.withCaption(summary());
    }

    /** Two columns, so that sentences have room. Findings that differ only in their location are shown once. */
    @Override
    public Table forPerson(Table table) {
        List<List<String>> rows = new ArrayList<>();
        merged().forEach((shared, where) -> {
            if (!rows.isEmpty()) {
                rows.add(List.of("", ""));
            }
            rows.addAll(shared.rows(where));
        });
        return Table.leftAligned(List.of("severity", "finding"), rows).withCaption(table.caption());
    }

    /**
     * Without the frame, and then with fewer and fewer findings. The most serious one and all blockers stay. If even
     * these scroll, they are reversed, so that the first stays on the screen.
     */
    @Override
    public Stream<View> shorter() {
        List<Map.Entry<Shared, List<String>>> all = merged().entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing(Shared::severity).reversed()))
                .toList();
        long blockers = all.stream()
                .filter(each -> each.getKey().severity == Severity.BLOCKER)
                .count();
        Stream<View> fewer = IntStream.iterate(all.size(), shown -> shown >= Math.max(1, blockers), shown -> shown - 1)
                .mapToObj(shown -> only(all.subList(0, shown)));
        return blockers < 2
                ? fewer
                : Stream.concat(
                        fewer, Stream.of(only(all.subList(0, (int) blockers).reversed())));
    }

    private View only(List<Map.Entry<Shared, List<String>>> shown) {
        List<String> lines = new ArrayList<>();
        shown.stream()
                .flatMap(each -> each.getKey().rows(each.getValue()).stream())
                .forEach(row -> lines.add((row.getFirst().isEmpty() ? "  " : row.getFirst() + ": ") + row.getLast()));
        lines.add(summary());
        int omitted = findings.size()
                - shown.stream().mapToInt(each -> each.getValue().size()).sum();
        if (omitted > 0) {
            lines.add(FoldedView.omits(omitted == 1 ? "1 more finding" : omitted + " more findings"));
        }
        return FoldedView.of(lines);
    }

    private Map<Shared, List<String>> merged() {
        Map<Shared, List<String>> locations = new LinkedHashMap<>();
        for (int index = 0; index < findings.size(); index++) {
            Finding finding = findings.get(index);
            locations
                    .computeIfAbsent(
                            new Shared(finding.severity(), finding.message(), finding.remedy(), id(index)),
                            _ -> new ArrayList<>())
                    .add(
                            finding.location() instanceof Position
                                    ? "line " + finding.location()
                                    : finding.location().toString());
        }
        return locations;
    }

    private record Shared(Severity severity, String message, String remedy, Optional<String> id) {
        List<List<String>> rows(List<String> locations) {
            String where = locations.stream()
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .collect(Collectors.joining(", "));
            String text = (where.isEmpty() ? "" : where + ": ")
                    + message
                    + id.map(word -> " [" + word + "]").orElse("");
            List<String> finding = List.of(severity.word(), text);
            return remedy.isEmpty()
                    ? List.of(finding)
                    : List.of(finding, List.of("", "What to do: " + (remedy.contains(" ") ? "" : "run ") + remedy));
        }
    }

    private static List<String> withId(List<String> cells, Optional<String> id) {
        return Stream.concat(cells.stream(), id.stream()).toList();
    }

    private static List<String> cells(Finding finding, boolean located) {
        String severity = finding.severity().word();
        return located
                ? List.of(severity, finding.location().toString(), finding.message(), finding.remedy())
                : List.of(severity, finding.message(), finding.remedy());
    }

    @Override
    public boolean tabular() {
        return !findings.isEmpty();
    }

    @Override
    public void lines(LineSink out) {
        if (findings.isEmpty()) {
            out.words(textIfEmpty);
        }
        each((finding, id) -> line(id.map(word -> labelled(finding, word)).orElse(finding)))
                .forEach(out::words);
    }

    /** The ID follows the message, because after the remedy it would look like an argument of a command. */
    private static Finding labelled(Finding finding, String id) {
        return new Finding(
                finding.severity(), finding.location(), finding.message() + " [" + id + "]", finding.remedy());
    }

    private String line(Finding finding) {
        String severity = finding.severity().word() + ": ";
        return switch (finding.location()) {
            case Position position -> file + ":" + position + ": " + severity + finding.text();
            case Location.Named named -> severity + finding;
        };
    }

    @Override
    public void fields(LineSink out) {
        table().writeFields(out);
    }
}
