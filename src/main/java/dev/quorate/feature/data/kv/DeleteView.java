package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.DeleteResponse;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import dev.quorate.session.view.KeyValueView;
import java.util.List;

/** The result of deleting keys. */
record DeleteView(DeleteResponse response, boolean hex) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("header", HeaderView.tree(response.header()))
                .putUnlessZero("deleted", response.deleted())
                .putUnlessEmpty(
                        "prev_kvs",
                        response.previous().stream().map(KeyValueView::tree).toList())
                .build();
    }

    @Override
    public Table table() {
        if (response.previous().isEmpty()) {
            return Table.leftAligned(List.of("deleted"), List.of(new Cells().number(response.deleted())));
        }
        return Table.leftAligned(
                KeyValueView.COLUMNS,
                response.previous().stream()
                        .map(keyValue -> KeyValueView.row(keyValue, hex))
                        .toList());
    }

    @Override
    public void lines(LineSink out) {
        out.line(Long.toString(response.deleted()));
        response.previous().forEach(previous -> KeyValueView.lines(previous, hex, out));
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(response.header(), out);
        out.line("\"Deleted\" : " + response.deleted());
        response.previous().forEach(previous -> KeyValueView.fields("Prev", previous, out));
    }

    @Override
    public void protobuf(LineSink out) {
        var message = new ProtobufMessage()
                .message(1, HeaderView.protobuf(response.header()))
                .number(2, response.deleted());
        response.previous().forEach(previous -> message.message(3, KeyValueView.protobuf(previous)));
        out.write(message.toArray());
    }
}
