package dev.quorate.feature.admin.access;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** The result of enabling or disabling authentication. etcdctl prints the same sentence in every format. */
record AuthSwitchView(boolean enabled) implements View {

    @Override
    public Tree tree() {
        return Tree.fields().put("enabled", enabled).build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("authentication"), List.of(List.of(enabled ? "enabled" : "disabled")));
    }

    @Override
    public void lines(LineSink out) {
        out.line(enabled ? "Authentication Enabled" : "Authentication Disabled");
    }

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }
}
