package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.cluster.node.TextDifference;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The output of a command on each host; hosts with equal output are grouped.
 *
 * @param differences whether the lines show only how each group differs from the largest
 */
record ExecView(List<CommandResult> results, boolean differences) implements View {

    /** A comparison needs memory for each pair of lines. */
    private static final int MOST_COMPARED_LINES = 3000;

    /** What hosts are grouped by. */
    private record Written(String output, int status) {}

    @Override
    public Tree tree() {
        return Tree.array(results.stream()
                .map(result -> Tree.fields()
                        .put("host", result.host())
                        .put("status", result.status())
                        .put("output", result.text())
                        .put("errors", result.errorText())
                        .build())
                .toList());
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("hosts", "status", "output"),
                groups().entrySet().stream()
                        .map(group -> List.of(
                                String.join(",", group.getValue()),
                                Integer.toString(group.getKey().status()),
                                group.getKey().output().strip()))
                        .toList());
    }

    @Override
    public void lines(LineSink out) {
        Map<Written, List<String>> groups = groups();
        if (differences && !groups.isEmpty()) {
            differences(groups, out);
            return;
        }
        groups.forEach((written, hosts) -> {
            out.line(heading(written, hosts));
            if (!written.output().isEmpty()) {
                out.line(written.output().stripTrailing());
            }
        });
    }

    private static void differences(Map<Written, List<String>> groups, LineSink out) {
        var largest = Collections.max(
                groups.entrySet(),
                Comparator.comparingInt(group -> group.getValue().size()));
        Written usual = largest.getKey();
        out.line(heading(usual, largest.getValue()) + (groups.size() == 1 ? ": no differences" : ": reference"));
        groups.forEach((written, hosts) -> {
            if (!written.equals(usual)) {
                out.line(heading(written, hosts));
                difference(usual.output(), written.output(), out);
            }
        });
    }

    private static void difference(String usual, String other, LineSink out) {
        if (Math.max(usual.lines().count(), other.lines().count()) > MOST_COMPARED_LINES) {
            out.line("(output of more than " + MOST_COMPARED_LINES
                    + " lines is not compared; run the command without --diff)");
            return;
        }
        TextDifference.of(usual, other).forEach(change -> out.change(change.text()));
    }

    private static String heading(Written written, List<String> hosts) {
        return "=== " + String.join(",", hosts) + (written.status() == 0 ? "" : " (status " + written.status() + ")");
    }

    private Map<Written, List<String>> groups() {
        Map<Written, List<String>> groups = new LinkedHashMap<>();
        for (CommandResult result : results) {
            groups.computeIfAbsent(new Written(result.text(), result.status()), each -> new ArrayList<>())
                    .add(result.host());
        }
        return groups;
    }

    @Override
    public void fields(LineSink out) {
        for (CommandResult result : results) {
            out.line("\"Host\" : " + GoText.quote(result.host()));
            out.line("\"Status\" : " + result.status());
            out.line("\"Output\" : " + GoText.quote(result.text()));
            out.line("\"Errors\" : " + GoText.quote(result.errorText()));
            out.line("");
        }
    }
}
