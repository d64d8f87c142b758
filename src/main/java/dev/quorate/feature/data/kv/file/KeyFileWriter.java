package dev.quorate.feature.data.kv.file;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.kernel.output.HexDump;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.YamlRenderer;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes keys as a key file, one after the other. */
final class KeyFileWriter {

    private static final Base64.Encoder BASE64_LINES = Base64.getMimeEncoder(76, new byte[] {'\n'});

    private final KeyFileFormat format;
    private long written;
    private long leased;

    KeyFileWriter(KeyFileFormat format) {
        this.format = format;
    }

    /** Does not close {@code target}. */
    void write(Iterable<KeyValue> keys, OutputStream target) throws IOException {
        Writer out = new BufferedWriter(new OutputStreamWriter(target, StandardCharsets.UTF_8));
        for (KeyValue key : keys) {
            out.write(format == KeyFileFormat.JSON ? (written == 0 ? "{\n" : ",\n") + json(key) : yaml(key));
            written++;
            leased += key.lease() == 0 ? 0 : 1;
        }
        if (written == 0) {
            out.write("{}\n");
        } else if (format == KeyFileFormat.JSON) {
            out.write("\n}\n");
        }
        out.flush();
    }

    long written() {
        return written;
    }

    /** How many of the written keys have a lease. */
    long leased() {
        return leased;
    }

    /** The fields of the object that stands for the value; none for text without a lease. */
    private static Map<String, String> fields(KeyValue key, Base64.Encoder encoder) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (HexDump.isBinary(key.value().unsafeArray())) {
            fields.put(
                    KeyFileFormat.BINARY_VALUE,
                    encoder.encodeToString(key.value().unsafeArray()));
        } else if (key.lease() != 0) {
            fields.put(KeyFileFormat.TEXT_VALUE, key.value().text());
        }
        if (key.lease() != 0) {
            fields.put(KeyFileFormat.LEASE, Long.toHexString(key.lease()));
        }
        return fields;
    }

    private static String json(KeyValue key) {
        Map<String, String> fields = fields(key, Base64.getEncoder());
        String value = fields.isEmpty()
                ? quoted(key.value().text())
                : fields.entrySet().stream()
                        .map(field -> quoted(field.getKey()) + ": " + quoted(field.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
        return "  " + quoted(name(key.key())) + ": " + value;
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    private static String yaml(KeyValue key) {
        var fields = Tree.fields();
        Map<String, String> values = fields(key, BASE64_LINES);
        values.forEach(fields::put);
        var text = new ByteArrayOutputStream();
        new YamlRenderer(text::writeBytes)
                .write(Tree.fields()
                        .put(
                                name(key.key()),
                                values.isEmpty() ? Tree.of(key.value().text()) : fields.build())
                        .build());
        return text.toString(StandardCharsets.UTF_8);
    }

    private static String name(Bytes key) {
        return HexDump.isBinary(key.unsafeArray()) || key.text().startsWith(KeyFileFormat.BINARY_KEY)
                ? KeyFileFormat.BINARY_KEY + base64(key)
                : key.text();
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.unsafeArray());
    }
}
