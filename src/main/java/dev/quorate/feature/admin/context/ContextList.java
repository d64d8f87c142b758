package dev.quorate.feature.admin.context;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.RowView;
import dev.quorate.session.Context;
import dev.quorate.session.SettingName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The saved contexts. Plain output has only their names, for scripts.
 *
 * @param guarded names of the protected contexts
 */
record ContextList(List<Context> rows, Optional<String> inUse, Set<String> guarded) implements RowView<Context> {

    private boolean isInUse(Context context) {
        return inUse.filter(context.name()::equals).isPresent();
    }

    private boolean isProtected(Context context) {
        return guarded.contains(context.name());
    }

    private static String value(Context context, SettingName name) {
        return context.values().find(name).orElse("");
    }

    @Override
    public RowLayout<Context> columns() {
        return new RowLayout<Context>()
                .valueCell("current", context -> Cell.of(isInUse(context)).shownAs(isInUse(context) ? "*" : ""))
                .text("name", Context::name)
                .flag("current", this::isInUse)
                .notInTable()
                .text("endpoints", context -> value(context, SettingName.ENDPOINTS))
                .text("user", context -> value(context, SettingName.USER))
                .flag("protected", this::isProtected)
                .shownAs(context -> isProtected(context) ? "yes" : "");
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public void lines(LineSink out) {
        rows.forEach(context -> out.line(context.name()));
    }

    @Override
    public void fields(LineSink out) {
        for (Context context : rows) {
            out.line("\"name\" : " + GoText.quote(context.name()));
            out.line("\"current\" : " + isInUse(context));
            out.line("\"endpoints\" : " + GoText.quote(value(context, SettingName.ENDPOINTS)));
            out.line("\"user\" : " + GoText.quote(value(context, SettingName.USER)));
            out.line("\"protected\" : " + isProtected(context));
            out.line("");
        }
    }
}
