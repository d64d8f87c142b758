package dev.quorate.kernel.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonpCharacterEscapes;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Writes the same bytes as Go's {@code encoding/json}, which also escapes characters that have a meaning in HTML. Streams
 * its output.
 *
 * @param terminal whether to escape control characters too that JSON allows but a terminal would act on
 */
public record JsonRenderer(LineSink out, boolean terminal) {

    private static final int DELETE = 0x7f;

    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            // Output that a failure has cut off must not look complete.
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    public void write(Tree tree) {
        try (JsonGenerator json = JSON.createGenerator(stream()).setCharacterEscapes(new Escapes(terminal))) {
            write(json, tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(JsonGenerator json, Tree tree) throws IOException {
        switch (tree) {
            case Tree.Text text -> json.writeString(prepared(json, text.value()));
            case Tree.Binary binary -> json.writeBinary(binary.value());
            // Go writes 3 for 3.0.
            case Tree.Number number ->
                json.writeNumber(
                        number.value() instanceof Double fraction
                                ? BigDecimal.valueOf(fraction)
                                        .stripTrailingZeros()
                                        .toPlainString()
                                : number.value().toString());
            case Tree.Bool bool -> json.writeBoolean(bool.value());
            case Tree.Null() -> json.writeNull();
            case Tree.Array array -> {
                json.writeStartArray();
                for (Tree item : array.items()) {
                    write(json, item);
                }
                json.writeEndArray();
            }
            case Tree.Fields fields -> {
                json.writeStartObject();
                for (Entry<String, Tree> entry : fields.entries()) {
                    json.writeFieldName(prepared(json, entry.getKey()));
                    write(json, entry.getValue());
                }
                json.writeEndObject();
            }
        }
    }

    private OutputStream stream() {
        return new OutputStream() {
            @Override
            public void write(int one) {
                out.write(new byte[] {(byte) one});
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                out.write(Arrays.copyOfRange(bytes, from, from + length));
            }
        };
    }

    /** Jackson decides by single UTF-16 units, so a text with an invalid or a harmful character is written in ASCII as a whole. */
    private String prepared(JsonGenerator json, String text) {
        boolean ascii = text.codePoints()
                .anyMatch(each -> each > DELETE
                        && (terminal ? Visible.isHarmful(each) : Character.getType(each) == Character.SURROGATE));
        json.setHighestNonEscapedChar(ascii ? DELETE : 0);
        return ascii ? text.replaceAll("\\p{Cs}", "\ufffd") : text;
    }

    private static final class Escapes extends CharacterEscapes {

        private final int[] ascii = standardAsciiEscapesForJSON();

        Escapes(boolean terminal) {
            ascii['<'] = ESCAPE_STANDARD;
            ascii['>'] = ESCAPE_STANDARD;
            ascii['&'] = ESCAPE_STANDARD;
            ascii[DELETE] = terminal ? ESCAPE_STANDARD : ESCAPE_NONE;
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int unit) {
            return JsonpCharacterEscapes.instance().getEscapeSequence(unit);
        }
    }
}
