package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.PutResponse;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import dev.quorate.session.view.KeyValueView;
import java.util.List;

/** The result of writing a key. */
record PutView(PutResponse response, boolean hex) implements View {

    @Override
    public Tree tree() {
        var fields = Tree.fields().put("header", HeaderView.tree(response.header()));
        response.previous().ifPresent(previous -> fields.put("prev_kv", KeyValueView.tree(previous)));
        return fields.build();
    }

    @Override
    public Table table() {
        if (response.previous().isEmpty()) {
            long revision = response.header().revision();
            return Table.leftAligned(List.of("put at revision"), List.of(new Cells().number(revision)));
        }
        return Table.leftAligned(
                KeyValueView.COLUMNS,
                List.of(KeyValueView.row(response.previous().get(), hex)));
    }

    @Override
    public void lines(LineSink out) {
        out.line("OK");
        response.previous().ifPresent(previous -> KeyValueView.lines(previous, hex, out));
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(response.header(), out);
        response.previous().ifPresent(previous -> KeyValueView.fields("Prev", previous, out));
    }

    @Override
    public void protobuf(LineSink out) {
        var message = new ProtobufMessage().message(1, HeaderView.protobuf(response.header()));
        response.previous().ifPresent(previous -> message.message(2, KeyValueView.protobuf(previous)));
        out.write(message.toArray());
    }
}
