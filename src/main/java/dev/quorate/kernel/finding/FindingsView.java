package dev.quorate.kernel.finding;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the findings of checks.
 *
 * @param file that was checked; empty if it was not a file. Plain lines begin with the position in the file, as
 *     compiler messages do, so that editors can jump there
 * @param findings in the order they are shown
 * @param allWell message if there are no findings
 */
public record FindingsView(String file, List<Finding> findings, String allWell) implements View {

    public FindingsView {
        findings = List.copyOf(findings);
    }

    public FindingsView(List<Finding> findings, String allWell) {
        this("", findings, allWell);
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
        return counts.isEmpty() ? allWell : text + (file.isEmpty() ? "" : " in " + file);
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
        return Tree.array(findings.stream().map(FindingsView::tree).toList());
    }

    private static Tree tree(Finding finding) {
        Tree.Builder fields = Tree.fields().put("severity", finding.severity().word());
        switch (finding.location()) {
            case Position position -> fields.put("line", position.line()).put("column", position.column());
            case Location.Named named -> {
                if (!named.name().isEmpty()) {
                    fields.put("where", named.name());
                }
            }
        }
        return fields.put("finding", finding.message())
                .put("remedy", finding.remedy())
                .build();
    }

    @Override
    public Table table() {
        boolean located =
                findings.stream().anyMatch(finding -> !finding.location().equals(Location.NONE));
        List<String> columns =
                located ? List.of("severity", "where", "finding", "remedy") : List.of("severity", "finding", "remedy");
        Table table = Table.leftAligned(
                columns,
                findings.stream().map(finding -> cells(finding, located)).toList());
        return file.isEmpty() && !findings.isEmpty() ? table : table.withCaption(summary());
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
            out.words(allWell);
        }
        for (Finding finding : findings) {
            out.words(line(finding));
        }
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
