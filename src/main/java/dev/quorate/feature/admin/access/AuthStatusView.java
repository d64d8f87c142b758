package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access.AuthStatus;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;

record AuthStatusView(AuthStatus status) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("header", HeaderView.tree(status.header()))
                .putIfTrue("enabled", status.enabled())
                .putUnsignedUnlessZero("authRevision", status.revision())
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("authentication", "auth revision"),
                List.of(new Cells()
                        .text(status.enabled() ? "enabled" : "disabled")
                        .number(status.revision())));
    }

    @Override
    public void lines(LineSink out) {
        out.line("Authentication Status: " + status.enabled());
        out.line("AuthRevision: " + Long.toUnsignedString(status.revision()));
    }

    /** etcdctl does not support this format. */
    @Override
    public void fields(LineSink out) {
        HeaderView.fields(status.header(), out);
        out.line("\"Enabled\" : " + status.enabled());
        out.line("\"AuthRevision\" : " + Long.toUnsignedString(status.revision()));
    }

    @Override
    public void protobuf(LineSink out) {
        out.write(new ProtobufMessage()
                .message(1, HeaderView.protobuf(status.header()))
                .bool(2, status.enabled())
                .number(3, status.revision())
                .toArray());
    }
}
