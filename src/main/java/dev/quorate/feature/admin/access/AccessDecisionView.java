package dev.quorate.feature.admin.access;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.PermissionText;
import java.util.List;
import java.util.stream.Collectors;

record AccessDecisionView(AccessDecision decision) implements View {

    @Override
    public Tree tree() {
        AccessQuery query = decision.query();
        return Tree.fields()
                .put("allowed", decision.allowed())
                .put("user", query.user())
                .put("right", query.right().verb())
                .put("key", Tree.of(query.keys().key().unsafeArray()))
                .put("range_end", Tree.of(query.keys().end().unsafeArray()))
                .put(
                        "grounds",
                        Tree.array(decision.grounds().stream()
                                .map(GrantingPermission::tree)
                                .toList()))
                .build();
    }

    @Override
    public Table table() {
        AccessQuery query = decision.query();
        return Table.leftAligned(
                List.of("allowed", "user", "right", "keys", "by"),
                List.of(new Cells()
                        .cell(Cell.of(decision.allowed()).shownAs(answer()))
                        .text(query.user())
                        .text(query.right().verb())
                        .text(PermissionText.cell(query.keys()))
                        .text(grounds())));
    }

    @Override
    public void lines(LineSink out) {
        AccessQuery query = decision.query();
        String may = decision.allowed() ? " can " : " cannot ";
        out.line(answer() + ": " + query.user() + may + query.deed() + why());
    }

    private String answer() {
        return decision.allowed() ? "yes" : "no";
    }

    private String grounds() {
        return decision.grounds().stream().map(GrantingPermission::text).collect(Collectors.joining("; "));
    }

    private String why() {
        if (decision.allowed()) {
            return ", granted by " + grounds();
        }
        if (!decision.grounds().isEmpty()) {
            return "; access to only some of these keys is granted by " + grounds();
        }
        return decision.roles().isEmpty()
                ? "; the user has no roles"
                : "; the user's roles are: " + String.join(", ", decision.roles());
    }

    @Override
    public void fields(LineSink out) {
        out.line("\"Allowed\" : " + decision.allowed());
        decision.grounds().forEach(ground -> out.line("\"By\" : \"" + ground.text() + "\""));
    }
}
