package dev.quorate.kernel.finding;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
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
        implements ReportView, Foldable {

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

    Optional<String> id(int index) {
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.get(index));
    }

    private <T> List<T> each(BiFunction<Finding, Optional<String>, T> form) {
        return IntStream.range(0, findings.size())
                .mapToObj(index -> form.apply(findings.get(index), id(index)))
                .toList();
    }

    /** Ends a command that has printed these findings and declares {@link FailOnWarning#FLAG}. */
    public void conclude(Invocation invocation) {
        invocation.conclude(() -> {
            requireNoBlocker();
            if (count(Severity.WARNING) > 0) {
                FailOnWarning.check(invocation, "found " + summary());
            }
        });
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

    /** How a verdict on these findings is shown. */
    public Emphasis emphasis() {
        if (count(Severity.BLOCKER) > 0) {
            return Emphasis.BAD;
        }
        return count(Severity.WARNING) > 0 ? Emphasis.WARNING : Emphasis.GOOD;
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

    private FindingsReport asReport() {
        return new FindingsReport(
                findings.isEmpty() ? textIfEmpty : "Found " + summary() + ".", emphasis(), this, Report.empty());
    }

    @Override
    public Report report() {
        return asReport().report();
    }

    @Override
    public Stream<View> shorter() {
        return asReport().shorter();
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
