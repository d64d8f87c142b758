package dev.quorate.feature.data.kv.file;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import dev.quorate.model.spec.file.PlainYaml;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a key file entry by entry. Numbers and booleans are read exactly as they are written. */
final class KeyFileReader {

    private static final String EXAMPLE = "write one entry for each key, as kv export does: \"/app/limit\": \"100\"";
    private static final int LOOKAHEAD = 4096;
    private static final int MAX_SHOWN_LENGTH = 80;

    private final String source;
    private final JsonParser parser;
    private long printedKeys;
    private boolean printedValues;

    private KeyFileReader(String source, JsonParser parser) {
        this.source = source;
        this.parser = parser;
    }

    /**
     * @param source the name of the file; its extension decides the format, or else the first character does
     * @throws OperatorException if the content is not a valid key file
     */
    static void read(String source, InputStream content, Consumer<KeyEntry> entries) throws IOException {
        BufferedReader text = new BufferedReader(TextFile.reader(content));
        Optional<KeyFileFormat> named = KeyFileFormat.ofName(source);
        boolean json = named.isPresent() ? named.get() == KeyFileFormat.JSON : startsWithBrace(text);
        EntryLimitReader limited = new EntryLimitReader(text);
        try (JsonParser parser = json ? jsonFactory().createParser(limited) : PlainYaml.parser(limited)) {
            new KeyFileReader(source, parser).read(entry -> {
                limited.startEntry();
                entries.accept(entry);
            });
        }
    }

    private static boolean startsWithBrace(BufferedReader text) throws IOException {
        text.mark(LOOKAHEAD + 1);
        int first = text.read();
        for (int count = 1; count < LOOKAHEAD && Character.isWhitespace(first); count++) {
            first = text.read();
        }
        text.reset();
        return first == '{';
    }

    private static JsonFactory jsonFactory() {
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNameLength(Integer.MAX_VALUE)
                        .build())
                .build();
    }

    /** Reads all documents of the file, so that several exports can be concatenated. */
    private void read(Consumer<KeyEntry> entries) throws IOException {
        try {
            boolean found = false;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    found = true;
                    document(entries);
                } else if (!parser.getText().isEmpty()) {
                    throw invalid("expected keys with their values, but found a list or plain text", EXAMPLE);
                }
            }
            if (!found) {
                throw refusal(source + " is empty", EXAMPLE);
            }
            if (printedKeys > 0 && !printedValues) {
                throw refusal(
                        "no key in " + source + " has a value, so it was probably written by get --keys-only",
                        "run get again without --keys-only, or use kv export");
            }
        } catch (JsonProcessingException e) {
            throw refusal(source + " is not valid " + syntaxError(e), "correct the file, then import it again");
        }
    }

    /** Reads one object: keys with their values, the output of {@code get -w json}, or one key as {@code get} prints it. */
    private void document(Consumer<KeyEntry> entries) throws IOException {
        PrintedKey printed = new PrintedKey();
        boolean plain = parser instanceof YAMLParser;
        for (int count = 0; parser.nextToken() == JsonToken.FIELD_NAME; count++) {
            int line = parser.currentTokenLocation().getLineNr();
            Bytes key = key();
            parser.nextToken();
            if (count == 0 && isResponseHeader(key)) {
                response(entries);
                return;
            }
            if (parser.currentToken() == JsonToken.VALUE_NULL && printed.addNoLease(key, source)) {
                continue;
            }
            KeyEntry entry = entry(key, line);
            if (plain || !printed.add(entry, parser.currentToken().isNumeric())) {
                plain = true;
                printed.release(entries);
                entries.accept(entry);
            }
        }
        if (printed.isComplete(source)) {
            entries.accept(decoded(printed));
        } else {
            printed.release(entries);
        }
    }

    /** Moves to the first field of a value that is an object. */
    private boolean isResponseHeader(Bytes key) throws IOException {
        return parser.currentToken() == JsonToken.START_OBJECT
                && "cluster_id".equals(parser.nextFieldName())
                && key.text().equals("header");
    }

    private void response(Consumer<KeyEntry> entries) throws IOException {
        if (parser instanceof YAMLParser) {
            throw invalid(
                    "this is the output of get -w yaml, which cannot be imported", "use kv export, or get -w json");
        }
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            parser.skipChildren();
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            JsonToken start = parser.nextToken();
            if (field.equals("more") && start == JsonToken.VALUE_TRUE) {
                throw invalid("this output of get is incomplete", "run get again without --limit");
            }
            while (field.equals("kvs") && start == JsonToken.START_ARRAY && parser.nextToken() != JsonToken.END_ARRAY) {
                entries.accept(decoded(printedKey()));
            }
            parser.skipChildren();
        }
    }

    private PrintedKey printedKey() throws IOException {
        PrintedKey printed = PrintedKey.ofResponse();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            int line = parser.currentTokenLocation().getLineNr();
            Bytes name = key();
            boolean number = parser.nextToken().isNumeric();
            printed.add(entry(name, line), number);
        }
        return printed;
    }

    private KeyEntry decoded(PrintedKey printed) {
        try {
            KeyEntry entry = printed.decoded();
            printedKeys++;
            printedValues |= !entry.value().isEmpty();
            return entry;
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()), "export the keys again, with kv export");
        }
    }

    private String syntaxError(JsonProcessingException error) {
        if (parser instanceof YAMLParser) {
            return "YAML: " + PlainYaml.problem(error, parser.currentLocation().getLineNr());
        }
        var at = parser.currentLocation();
        return "JSON: "
                + new JsonReader.Fault(at.getLineNr(), at.getColumnNr(), error.getOriginalMessage(), false)
                        .description();
    }

    private Bytes key() throws IOException {
        String name = text();
        Bytes key = name.startsWith(KeyFileFormat.BINARY_KEY)
                ? decoded(name.substring(KeyFileFormat.BINARY_KEY.length()))
                : Bytes.of(name);
        if (key.isEmpty()) {
            throw invalid("the key is empty", "etcd does not allow an empty key; remove this entry");
        }
        return key;
    }

    /** The parser is at the start of the value, or at the first field of an object. */
    private KeyEntry entry(Bytes key, int line) throws IOException {
        if (parser.currentToken().isScalarValue()) {
            return new KeyEntry(key, scalar(key), line);
        }
        Map<String, Bytes> fields = new HashMap<>();
        String name = parser.currentToken() == JsonToken.FIELD_NAME ? parser.currentName() : parser.nextFieldName();
        while (name != null && !fields.containsKey(name) && parser.nextToken().isScalarValue()) {
            fields.put(name, name.equals(KeyFileFormat.BINARY_VALUE) ? decoded(text()) : scalar(key));
            name = parser.nextFieldName();
        }
        Bytes lease = fields.remove(KeyFileFormat.LEASE);
        Bytes value = fields.getOrDefault(
                KeyFileFormat.BINARY_VALUE, lease == null ? null : fields.get(KeyFileFormat.TEXT_VALUE));
        if (name != null || value == null || fields.size() > 1) {
            throw invalid(
                    "the value of " + shown(key) + " is a list or an object, not text",
                    "to store JSON or YAML in a key, put it in quotes; " + EXAMPLE);
        }
        if (lease != null && !lease.text().matches("\\p{XDigit}{1,16}")) {
            throw invalid(
                    "the lease of " + shown(key) + " is not a hexadecimal ID", "correct it, or export the key again");
        }
        return new KeyEntry(key, value, line, lease == null ? 0 : Long.parseUnsignedLong(lease.text(), 16));
    }

    private Bytes scalar(Bytes key) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_EMBEDDED_OBJECT) {
            return Bytes.wrap(parser.getBinaryValue());
        }
        if (token == JsonToken.VALUE_NULL) {
            throw invalid(
                    shown(key) + " has no value",
                    "write \"\" for an empty value, and use quotes for a value such as null or #fff");
        }
        return Bytes.of(text());
    }

    private String text() throws IOException {
        if (parser instanceof YAMLParser yaml
                && (yaml.isCurrentAlias()
                        || (yaml.getTypeId() != null && !yaml.getTypeId().endsWith(":str")))) {
            throw invalid(
                    "YAML aliases and tags are not supported",
                    "replace each alias with its value, and remove the tags; if the text itself begins with * or !, put it in quotes");
        }
        String text = parser.getText();
        if (!RawText.isUnicode(text)) {
            throw invalid("the text is not valid Unicode", "save the file as UTF-8, and write binary data in Base64");
        }
        return text;
    }

    private Bytes decoded(String base64) {
        try {
            return Bytes.wrap(Base64.getDecoder().decode(base64.replaceAll("\\s", "")));
        } catch (IllegalArgumentException _) {
            throw invalid("the Base64 text is not valid", "correct it, or export the key again");
        }
    }

    static String shown(Bytes key) {
        return Excerpt.of(Quoting.of(key.unsafeArray()), MAX_SHOWN_LENGTH);
    }

    private OperatorException invalid(String what, String hint) {
        return refusal(source + ", line " + parser.currentTokenLocation().getLineNr() + ": " + what, hint);
    }

    static OperatorException refusal(String what, String hint) {
        return OperatorException.of(ExitCode.INVALID_INPUT, "nothing was imported: " + what, hint);
    }
}
