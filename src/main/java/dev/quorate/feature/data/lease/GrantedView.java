package dev.quorate.feature.data.lease;

import dev.quorate.adapter.etcd.Leases.Granted;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;

record GrantedView(Granted granted) implements View {

    /** The field {@code Error} is added by etcd's client. It is empty in every successful response. */
    @Override
    public Tree tree() {
        return HeaderView.flat(granted.header())
                .put("ID", granted.id())
                .put("TTL", granted.ttl())
                .put("Error", "")
                .build();
    }

    @Override
    public Table table() {
        return new Table(
                List.of("lease", "ttl"),
                List.of(new Cells().text(LeaseText.id(granted.id())).number(granted.ttl())));
    }

    @Override
    public void lines(LineSink out) {
        out.line("lease " + LeaseText.id(granted.id()) + " granted with TTL(" + granted.ttl() + "s)");
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(granted.header(), out);
        out.line("\"ID\" : " + HeaderView.lease(granted.id(), out));
        out.line("\"TTL\" : " + granted.ttl());
    }

    @Override
    public void protobuf(LineSink out) {
        LeaseText.protobuf(granted.header(), out);
    }
}
