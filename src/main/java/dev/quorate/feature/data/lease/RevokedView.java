package dev.quorate.feature.data.lease;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;

record RevokedView(long id, ResponseHeader header) implements View {

    @Override
    public Tree tree() {
        return Tree.fields().put("header", HeaderView.tree(header)).build();
    }

    @Override
    public Table table() {
        return new Table(List.of("lease", "state"), List.of(List.of(LeaseText.id(id), "revoked")));
    }

    @Override
    public void lines(LineSink out) {
        out.line("lease " + LeaseText.id(id) + " revoked");
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(header, out);
    }
}
