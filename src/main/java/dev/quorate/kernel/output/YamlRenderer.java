package dev.quorate.kernel.output;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map.Entry;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamStartEvent;
import org.yaml.snakeyaml.nodes.Tag;

/** Writes a tree as YAML in kubectl's style. Bytes that are printable text are shown as text. Streams its output. */
public record YamlRenderer(LineSink out) {

    public void write(Tree tree) {
        var options = new DumperOptions();
        options.setSplitLines(false);
        options.setMaxSimpleKeyLength(1000);
        var yaml = new Emitter(new Escaping(out), options);
        try {
            yaml.emit(new StreamStartEvent(null, null));
            yaml.emit(new DocumentStartEvent(null, null, false, null, null));
            write(yaml, tree);
            yaml.emit(new DocumentEndEvent(null, null, false));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Emitter yaml, Tree tree) throws IOException {
        switch (tree) {
            case Tree.Text text -> yaml.emit(text(text.value()));
            case Tree.Binary binary -> yaml.emit(binary(binary.value()));
            case Tree.Number number -> yaml.emit(scalar(number.value().toString(), ScalarStyle.PLAIN));
            case Tree.Bool bool -> yaml.emit(scalar(Boolean.toString(bool.value()), ScalarStyle.PLAIN));
            case Tree.Null() -> yaml.emit(scalar("null", ScalarStyle.PLAIN));
            case Tree.Array array -> {
                yaml.emit(new SequenceStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
                for (Tree item : array.items()) {
                    write(yaml, item);
                }
                yaml.emit(new SequenceEndEvent(null, null));
            }
            case Tree.Fields fields -> {
                yaml.emit(new MappingStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
                for (Entry<String, Tree> entry : fields.entries()) {
                    yaml.emit(text(entry.getKey()));
                    write(yaml, entry.getValue());
                }
                yaml.emit(new MappingEndEvent(null, null));
            }
        }
    }

    /** The emitter adds the quotes that the syntax needs. */
    private static ScalarEvent text(String text) {
        if (YamlText.hasOtherType(text) || !text.codePoints().allMatch(YamlRenderer::isVisible)) {
            return scalar(text, ScalarStyle.DOUBLE_QUOTED);
        }
        return scalar(text, text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN);
    }

    private static ScalarEvent binary(byte[] bytes) {
        String text = RawText.of(bytes);
        if (text.codePoints().allMatch(each -> isVisible(each) || each == '\t')) {
            return text(text);
        }
        String encoded = Base64.getEncoder().encodeToString(bytes);
        return new ScalarEvent(
                null, Tag.BINARY.getValue(), new ImplicitTuple(false, false), encoded, null, null, ScalarStyle.PLAIN);
    }

    private static ScalarEvent scalar(String value, ScalarStyle style) {
        return new ScalarEvent(null, null, new ImplicitTuple(true, true), value, null, null, style);
    }

    private static boolean isVisible(int codePoint) {
        return codePoint == '\n' || GoText.isPrintable(codePoint);
    }

    /** Escapes the characters that YAML allows and a terminal would hide or obey. They occur only between double quotes. */
    private static final class Escaping extends Writer {

        private final LineSink out;

        Escaping(LineSink out) {
            this.out = out;
        }

        @Override
        public void write(char[] characters, int from, int length) {
            var text = new StringBuilder(length);
            new String(characters, from, length).codePoints().forEach(each -> {
                if (isVisible(each)) {
                    text.appendCodePoint(each);
                } else {
                    text.append(YamlText.escaped(each));
                }
            });
            out.write(text.toString().getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
