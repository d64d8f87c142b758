package dev.quorate.format.kubernetes;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.session.view.RangeView;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Values that kube-apiserver 1.34.3 stored, and what {@code kubectl get -o yaml} showed of them. */
public final class KubeSamples {
    private KubeSamples() {}

    public static List<KeyValue> all() {
        return read("stored.txt")
                .lines()
                .map(line -> line.split(" "))
                .map(words -> new KeyValue(
                        Bytes.of(words[0]),
                        Bytes.wrap(Base64.getDecoder().decode(words[2])),
                        1,
                        Long.parseLong(words[1]),
                        1,
                        0))
                .toList();
    }

    /** @param path a key without {@code /registry/} */
    public static KeyValue of(String path) {
        return all().stream()
                .filter(each -> each.key().text().equals("/registry/" + path))
                .findFirst()
                .orElseThrow();
    }

    static String read(String name) {
        try (InputStream file = KubeSamples.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What {@code get --print-value-only} shows at a terminal. */
    static String shown(KeyValue stored) {
        var out = new ByteArrayOutputStream();
        var pages = new RangePages(new ResponseHeader(1, 1, 1, 1), 1, false, List.of(stored));
        new ViewWriter(out, Surface.terminal(80))
                .write(new RangeView(pages, RangeView.Lines.VALUES, false), OutputFormat.AUTO);
        return out.toString(StandardCharsets.UTF_8);
    }

    static KeyValue holding(byte[] value) {
        return new KeyValue(Bytes.of("/registry/things/a"), Bytes.wrap(value), 1, 7, 1, 0);
    }

    static KeyValue protobuf(String apiVersion, String kind, byte[] object) {
        var value = new ByteArrayOutputStream();
        value.writeBytes(RawText.bytes("k8s\0"));
        value.writeBytes(new ProtobufMessage()
                .message(
                        1,
                        new ProtobufMessage()
                                .bytes(1, RawText.bytes(apiVersion))
                                .bytes(2, RawText.bytes(kind)))
                .bytes(2, object)
                .toArray());
        return holding(value.toByteArray());
    }
}
