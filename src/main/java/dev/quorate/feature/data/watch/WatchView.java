package dev.quorate.feature.data.watch;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import dev.quorate.session.view.KeyValueView;
import java.util.List;

/** A response of a watch. Its JSON is that of etcd's Go client, where field names are capitalized. */
record WatchView(WatchResponse response, boolean hex, Compat compat) implements View {

    private static final List<String> COLUMNS = List.of("event", "key", "value", "version", "mod revision");

    @Override
    public boolean live() {
        return true;
    }

    @Override
    public View as(Compat release) {
        return new WatchView(response, hex, release);
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields()
                .put("Header", HeaderView.tree(response.header()))
                .put("Events", events())
                .put("CompactRevision", response.compactRevision())
                .put("Canceled", response.canceled())
                .put("Created", response.created());
        if (compat.since(Compat.V3_7)) {
            fields.put("CancelReason", response.cancelReason());
        }
        return fields.build();
    }

    private Tree events() {
        if (response.events().isEmpty() && compat.since(Compat.V3_7)) {
            return new Tree.Null();
        }
        return Tree.array(response.events().stream().map(WatchView::tree).toList());
    }

    private static Tree tree(WatchEvent event) {
        var fields = Tree.fields()
                .putUnlessZero("type", event.type() == WatchEvent.Type.DELETE ? 1 : 0)
                .put("kv", KeyValueView.tree(event.keyValue()));
        event.previous().ifPresent(previous -> fields.put("prev_kv", KeyValueView.tree(previous)));
        return fields.build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                COLUMNS, response.events().stream().map(this::row).toList());
    }

    private List<String> row(WatchEvent event) {
        KeyValue keyValue = event.keyValue();
        return new Cells()
                .text(event.type().name())
                .text(KeyValueView.keyCell(keyValue.key(), hex))
                .text(KeyValueView.cell(keyValue.value(), hex))
                .number(keyValue.version())
                .number(keyValue.modRevision());
    }

    @Override
    public void lines(LineSink out) {
        for (WatchEvent event : response.events()) {
            out.line(event.type().name());
            event.previous().ifPresent(previous -> KeyValueView.lines(previous, hex, out));
            KeyValueView.lines(event.keyValue(), hex, out);
        }
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(response.header(), out);
        for (WatchEvent event : response.events()) {
            out.line("\"Type\" : " + event.type().name());
            event.previous().ifPresent(previous -> KeyValueView.fields("Prev", previous, out));
            KeyValueView.fields("", event.keyValue(), out);
        }
    }

    @Override
    public void protobuf(LineSink out) {
        var message = new ProtobufMessage()
                .message(1, HeaderView.protobuf(response.header()))
                .bool(3, response.created())
                .bool(4, response.canceled())
                .number(5, response.compactRevision());
        response.events().forEach(event -> message.message(11, protobuf(event)));
        out.write(message.toArray());
    }

    private static ProtobufMessage protobuf(WatchEvent event) {
        var message = new ProtobufMessage()
                .number(1, event.type() == WatchEvent.Type.DELETE ? 1 : 0)
                .message(2, KeyValueView.protobuf(event.keyValue()));
        event.previous().ifPresent(previous -> message.message(3, KeyValueView.protobuf(previous)));
        return message;
    }
}
