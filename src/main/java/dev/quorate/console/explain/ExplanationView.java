package dev.quorate.console.explain;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** @param facts by their labels, in order; those without entries are shown only in JSON and YAML */
record ExplanationView(Map<String, List<String>> facts, List<String> dryRun) implements View {
    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields();
        facts.forEach((label, entries) -> fields.put(label.replace(' ', '_'), texts(entries)));
        return fields.put("dry_run", texts(dryRun)).build();
    }

    private static Tree texts(List<String> entries) {
        return Tree.array(entries.stream().map(Tree::of).toList());
    }

    @Override
    public Table table() {
        List<List<String>> rows = new ArrayList<>();
        facts.forEach((label, entries) -> entries.forEach(entry -> rows.add(List.of(label, entry))));
        dryRun.forEach(line -> rows.add(List.of("dry run", line)));
        return Table.leftAligned(List.of("topic", "text"), rows);
    }

    @Override
    public void lines(LineSink out) {
        facts.forEach((label, entries) -> section(label, entries, out));
        section("dry run", dryRun, out);
    }

    private static void section(String label, List<String> entries, LineSink out) {
        if (!entries.isEmpty()) {
            out.line(label + ":");
            entries.forEach(entry -> out.words("  " + entry));
        }
    }
}
