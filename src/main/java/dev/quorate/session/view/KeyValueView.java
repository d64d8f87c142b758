package dev.quorate.session.view;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.HexDump;
import dev.quorate.kernel.output.IndentedJson;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/** Formats a key and its value. */
public final class KeyValueView {

    public static final List<String> COLUMNS =
            List.of("key", "value", "version", "create revision", "mod revision", "lease");

    private KeyValueView() {}

    public static Tree tree(KeyValue keyValue) {
        var fields = Tree.fields();
        putUnlessEmpty(fields, "key", keyValue.key());
        fields.putUnlessZero("create_revision", keyValue.createRevision())
                .putUnlessZero("mod_revision", keyValue.modRevision())
                .putUnlessZero("version", keyValue.version());
        putUnlessEmpty(fields, "value", keyValue.value());
        return fields.putUnlessZero("lease", keyValue.lease()).build();
    }

    private static void putUnlessEmpty(Tree.Builder fields, String name, Bytes bytes) {
        if (!bytes.isEmpty()) {
            fields.put(name, Tree.of(bytes.unsafeArray()));
        }
    }

    /** @param prefix of each field name: {@code Prev} for the previous key and value, else empty */
    public static void fields(String prefix, KeyValue keyValue, LineSink out) {
        out.line("\"" + prefix + "Key\" : " + GoText.quote(keyValue.key().unsafeArray()));
        out.line("\"" + prefix + "CreateRevision\" : " + keyValue.createRevision());
        out.line("\"" + prefix + "ModRevision\" : " + keyValue.modRevision());
        out.line("\"" + prefix + "Version\" : " + keyValue.version());
        out.line("\"" + prefix + "Value\" : " + GoText.quote(keyValue.value().unsafeArray()));
        out.line("\"" + prefix + "Lease\" : " + HeaderView.lease(keyValue.lease(), out));
    }

    /** Writes the key, then the value. */
    public static void lines(KeyValue keyValue, boolean hex, LineSink out) {
        if (hex) {
            out.line(GoText.hex(keyValue.key().unsafeArray()));
        } else {
            out.word(keyValue.key().unsafeArray());
        }
        value(keyValue, hex, out);
    }

    /** Writes the value. If {@code out} decodes, a Kubernetes object is written as YAML, and JSON is indented. */
    static void value(KeyValue keyValue, boolean hex, LineSink out) {
        if (hex || !out.decodes()) {
            line(keyValue.value(), hex, out);
            return;
        }
        KubeValue.of(keyValue)
                .ifPresentOrElse(
                        value -> value.show(out),
                        () -> IndentedJson.of(keyValue.value().unsafeArray())
                                .ifPresentOrElse(out::line, () -> line(keyValue.value(), false, out)));
    }

    /** Writes a key or value, as it is or in hexadecimal. */
    public static void line(Bytes bytes, boolean hex, LineSink out) {
        if (hex) {
            out.line(GoText.hex(bytes.unsafeArray()));
        } else {
            out.line(bytes.unsafeArray());
        }
    }

    /** The cells under {@link #COLUMNS}. */
    public static List<String> row(KeyValue keyValue, boolean hex) {
        return new Cells()
                .text(keyCell(keyValue.key(), hex))
                .text(cell(keyValue.value(), hex))
                .number(keyValue.version())
                .number(keyValue.createRevision())
                .number(keyValue.modRevision())
                .cell(keyValue.lease() == 0 ? Cell.NONE.shownAs("0") : Cell.of(Long.toHexString(keyValue.lease())));
    }

    /**
     * A key for a table cell: in hexadecimal if {@code hex} is set, else quoted where necessary, as it is typed on a
     * line.
     */
    public static String keyCell(Bytes key, boolean hex) {
        return hex ? GoText.hex(key.unsafeArray()) : Quoting.shown(key.unsafeArray());
    }

    /** Text for a table cell: in hexadecimal if {@code hex} is set or the bytes are not UTF-8. */
    public static String cell(Bytes bytes, boolean hex) {
        String text = bytes.text();
        if (hex || !Bytes.of(text).equals(bytes)) {
            return GoText.hex(bytes.unsafeArray());
        }
        return text;
    }

    public static ProtobufMessage protobuf(KeyValue keyValue) {
        return new ProtobufMessage()
                .bytes(1, keyValue.key().unsafeArray())
                .number(2, keyValue.createRevision())
                .number(3, keyValue.modRevision())
                .number(4, keyValue.version())
                .bytes(5, keyValue.value().unsafeArray())
                .number(6, keyValue.lease());
    }

    /** Whether the value is binary and not a Kubernetes object. */
    static boolean isUndecodable(KeyValue keyValue) {
        return HexDump.isBinary(keyValue.value().unsafeArray())
                && KubeValue.of(keyValue).isEmpty();
    }
}
