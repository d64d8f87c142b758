package dev.quorate.feature.admin.maintenance;

import dev.quorate.adapter.etcd.Maintenance.DowngradeAction;
import dev.quorate.adapter.etcd.Maintenance.Downgraded;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;
import java.util.Locale;

record DowngradeView(DowngradeAction action, Downgraded answer) implements View {

    private String what() {
        return action.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("header", HeaderView.tree(answer.header()))
                .put("version", answer.version())
                .build();
    }

    @Override
    public Table table() {
        return new Table(List.of("downgrade", "cluster version"), List.of(List.of(what(), answer.version())));
    }

    @Override
    public void lines(LineSink out) {
        out.line("Downgrade " + what() + " success, cluster version " + answer.version());
    }

    /** etcdctl does not support this format here. */
    @Override
    public void fields(LineSink out) {
        HeaderView.fields(answer.header(), out);
        out.line("\"Version\" : " + GoText.quote(answer.version()));
    }

    @Override
    public void protobuf(LineSink out) {
        out.write(new ProtobufMessage()
                .message(1, HeaderView.protobuf(answer.header()))
                .text(2, answer.version())
                .toArray());
    }
}
