package dev.quorate.feature.admin.context;

import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.FoldedView;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingSource;
import dev.quorate.session.SettingValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every setting that has a value, and where it comes from. */
record SettingsInEffect(List<SettingValue> values) implements TableView, Foldable {

    private static final RowLayout<SettingValue> COLUMNS = new RowLayout<SettingValue>()
            .text("setting", value -> value.name().word())
            .text("value", SettingValue::shown)
            .text("source", value -> value.source().toString());

    @Override
    public Tree tree() {
        return COLUMNS.tree(values);
    }

    @Override
    public Table table() {
        return COLUMNS.table(values);
    }

    /** Only the endpoints and what was set. A list has room for long paths. */
    @Override
    public Stream<View> shorter() {
        Map<SettingSource, List<SettingValue>> given = values.stream()
                .filter(value ->
                        value.source().kind() != SettingSource.Kind.DEFAULT || value.name() == SettingName.ENDPOINTS)
                .collect(Collectors.groupingBy(SettingValue::source, LinkedHashMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        given.forEach((source, settings) -> {
            lines.add(source.kind() == SettingSource.Kind.DEFAULT ? "By default:" : "From " + source + ":");
            settings.forEach(value -> lines.add("  " + value.name().word() + ": " + Visible.line(value.shown())));
        });
        lines.add(FoldedView.omits("the other settings, which have their defaults"));
        return Stream.of(FoldedView.of(lines));
    }
}
