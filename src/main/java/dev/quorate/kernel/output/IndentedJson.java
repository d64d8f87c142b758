package dev.quorate.kernel.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Optional;

/** Indents JSON. The order of fields, fields that occur twice and the digits of numbers are kept. */
public final class IndentedJson {
    private IndentedJson() {}

    /** Empty unless {@code value} is exactly one JSON object or array. */
    public static Optional<String> of(byte[] value) {
        if (value.length == 0 || (value[0] != '{' && value[0] != '[')) {
            return Optional.empty();
        }
        JsonFactory json = new JsonFactory();
        StringWriter text = new StringWriter();
        try (JsonParser in = json.createParser(RawText.of(value));
                JsonGenerator out = json.createGenerator(text).setPrettyPrinter(layout())) {
            do {
                if (in.nextToken().isNumeric()) {
                    out.writeNumber(in.getText());
                } else {
                    out.copyCurrentEvent(in);
                }
            } while (!in.getParsingContext().inRoot());
            out.flush();
            return in.nextToken() == null ? Optional.of(text.toString()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static DefaultPrettyPrinter layout() {
        Separators separators = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        return new DefaultPrettyPrinter(separators).withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
    }
}
