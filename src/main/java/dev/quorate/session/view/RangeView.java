package dev.quorate.session.view;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.HexDump;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.Iterator;
import java.util.List;

/**
 * A range, written page by page.
 *
 * @param lines what the simple format shows
 * @param dumps whether a terminal gets a hex dump of binary values
 */
public record RangeView(RangePages range, Lines lines, boolean hex, boolean dumps) implements View {

    public RangeView(RangePages range, Lines lines, boolean hex) {
        this(range, lines, hex, false);
    }

    public enum Lines {
        KEYS_AND_VALUES,
        VALUES,
        COUNT
    }

    public static RangeView of(RangeResponse response, boolean hex) {
        var pages = new RangePages(response.header(), response.count(), response.more(), response.keyValues());
        return new RangeView(pages, Lines.KEYS_AND_VALUES, hex);
    }

    @Override
    public Tree tree() {
        var fields = Tree.fields().put("header", HeaderView.tree(range.header()));
        Iterator<KeyValue> keyValues = range.keyValues().iterator();
        if (keyValues.hasNext()) {
            fields.put("kvs", Tree.array(new MappedRows<>(() -> keyValues, KeyValueView::tree)));
        }
        return fields.putIfTrue("more", range.more())
                .putUnlessZero("count", range.count())
                .build();
    }

    @Override
    public Table table() {
        if (lines == Lines.COUNT) {
            return Table.leftAligned(List.of("count"), List.of(new Cells().number(range.count())));
        }
        return Table.leftAligned(
                KeyValueView.COLUMNS, new MappedRows<>(range.keyValues(), keyValue -> KeyValueView.row(keyValue, hex)));
    }

    @Override
    public void lines(LineSink out) {
        if (lines == Lines.COUNT) {
            out.line(Long.toString(range.count()));
            return;
        }
        for (KeyValue keyValue : range.keyValues()) {
            if (dumps && !hex && out.decodes() && KeyValueView.isUndecodable(keyValue)) {
                if (lines != Lines.VALUES) {
                    out.word(keyValue.key().unsafeArray());
                }
                HexDump.write(keyValue.value().unsafeArray(), out);
            } else if (lines == Lines.VALUES) {
                KeyValueView.value(keyValue, hex, out);
            } else {
                KeyValueView.lines(keyValue, hex, out);
            }
        }
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(range.header(), out);
        for (KeyValue keyValue : range.keyValues()) {
            KeyValueView.fields("", keyValue, out);
        }
        out.line("\"More\" : " + range.more());
        out.line("\"Count\" : " + range.count());
    }

    @Override
    public void protobuf(LineSink out) {
        out.write(new ProtobufMessage()
                .message(1, HeaderView.protobuf(range.header()))
                .toArray());
        for (KeyValue keyValue : range.keyValues()) {
            out.write(new ProtobufMessage()
                    .message(2, KeyValueView.protobuf(keyValue))
                    .toArray());
        }
        out.write(new ProtobufMessage()
                .bool(3, range.more())
                .number(4, range.count())
                .toArray());
    }
}
