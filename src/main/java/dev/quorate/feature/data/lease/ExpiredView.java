package dev.quorate.feature.data.lease;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** Reports that a lease expired or was revoked while it was being renewed. */
record ExpiredView(long id) implements View {

    @Override
    public Tree tree() {
        return Tree.fields().put("ID", id).put("expired", true).build();
    }

    @Override
    public Table table() {
        return new Table(List.of("lease", "state"), List.of(List.of(LeaseText.id(id), "expired or revoked")));
    }

    @Override
    public void lines(LineSink out) {
        out.line("lease " + LeaseText.id(id) + " expired or revoked.");
    }

    @Override
    public void fields(LineSink out) {
        out.line("\"ID\" : " + id);
    }
}
