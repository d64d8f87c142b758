package dev.quorate.feature.data.kv.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.base.failure.OperatorException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFileTest {

    /** Text that means something in YAML or JSON, and bytes that are not text. */
    private static final List<String> PIECES = List.of(
            "a", "/", " ", "\n", "\n", "\r", "\t", ":", "#", "-", "---", "...", "?", "'", "\"", "\\", "{", "[", "|",
            ">", "*", "&", "!", "%", "~", "null", "no", "010", "1.50", "<<", "=", ",", "é", "😀", "\u0085", "\u00a0",
            "\u2028", "\ufeff", "\u007f", "\033", "\0", "\udcff", "base64:");

    private static Map<String, String> read(byte[] content) throws IOException {
        Map<String, String> keys = new LinkedHashMap<>();
        KeyFileReader.read(
                "keys",
                new ByteArrayInputStream(content),
                found -> keys.put(found.key().word(), found.value().word()));
        return keys;
    }

    private static byte[] written(Map<String, String> keys, KeyFileFormat format) throws IOException {
        var out = new ByteArrayOutputStream();
        new KeyFileWriter(format)
                .write(
                        keys.entrySet().stream()
                                .map(key -> new KeyValue(Bytes.of(key.getKey()), Bytes.of(key.getValue()), 0, 0, 0, 0))
                                .toList(),
                        out);
        return out.toByteArray();
    }

    private static String text(Random random, int min) {
        return random.ints(random.nextInt(min, 6), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @EnumSource
    void anyKeysAndValuesAreReadAsTheyWereWritten(KeyFileFormat format) throws IOException {
        Random random = new Random(1);
        Map<String, String> keys = new LinkedHashMap<>();
        for (int count = 0; count < 20_000; count++) {
            keys.put(text(random, 1), text(random, 0));
        }
        keys.put("k".repeat(60_000), "\0".repeat(3_000_000));
        keys.put("emoji", "a😀".repeat(5_000));

        Map<String, String> read = read(written(keys, format));

        assertThat(keys.entrySet().stream()
                        .filter(key -> !key.getValue().equals(read.get(key.getKey())))
                        .limit(5))
                .isEmpty();
        assertThat(read.size()).isEqualTo(keys.size());
    }

    @Test
    void yamlIsReadable() throws IOException {
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("/json", "{\"a\":1}");
        keys.put("/lines", "a: 1\nb: 2\n");
        keys.put("\udcff", "\0\1");

        assertThat(new String(written(keys, KeyFileFormat.YAML), UTF_8)).isEqualTo("""
                /json: '{"a":1}'
                /lines: |
                  a: 1
                  b: 2
                base64:/w==:
                  base64: AAE=
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void readsFilesAsWindowsSavesThem(String charset) throws IOException {
        for (String text : List.of("# keys\r\n/a: é\r\n/b: 1.50\r\n", "\r\n{\"/a\": \"é\", // a\r\n\"/b\": 1.50,}")) {
            assertThat(read(("\ufeff" + text).getBytes(Charset.forName(charset))))
                    .containsExactly(entry("/a", "é"), entry("/b", "1.50"));
        }
    }

    @Test
    void readsScalarsAsTheyAreWrittenInAllDocuments() throws IOException {
        assertThat(read("a: 010\nb: no\nc: 1_000\n---\nd: !!binary AAE=\ne: ''\nf: True\n---\n".getBytes(UTF_8))
                        .values())
                .containsExactly("010", "no", "1_000", "\0\1", "", "True");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    `# nothing`               | keys is empty
                    a: 1;b:                   | line 2: b has no value
                    a: 1;b: {c: 1}            | line 2: the value of b is a list or an object
                    a: [1]                    | line 1: the value of a is a list or an object
                    a: {value: 1}             | the value of a is a list or an object
                    a: {value: 1, lease: x}   | the lease of a is not a hexadecimal ID
                    a: {base64: AA==, b: 1}   | the value of a is a list or an object
                    a: {base64: '?'}          | line 1: the Base64 text is not valid
                    a: &x 1;b: *x             | line 2: YAML aliases and tags
                    a: !vault abc             | line 1: YAML aliases and tags
                    '': 1                     | the key is empty
                    - key: a                  | expected keys with their values
                    a: 1;b: "2                | not valid YAML: line 2
                    a: é                      | not UTF-8
                    {"a": "1",;"b": "é"}      | line 2: the text is not valid Unicode
                    {"a": "1",;"b": "2"       | not valid JSON: line 2
                    {"a": "1"} null           | expected keys with their values
                    {"header": {}, "kvs": []} | the value of header is a list or an object
                    """)
    void refusesInvalidFiles(String lines, String message) {
        assertThatThrownBy(() -> read(lines.replace(';', '\n').getBytes(ISO_8859_1)))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(message);
    }

    @Test
    void sortsMoreEntriesThanFitIntoMemoryAndLeavesNoFile(@TempDir Path directory) throws IOException {
        Random random = new Random(2);
        List<KeyEntry> entries = new ArrayList<>();
        try (var sorted = new SortedEntries(directory, 5_000)) {
            for (int line = 1; line <= 1_000; line++) {
                entries.add(new KeyEntry(Bytes.of(text(random, 1)), Bytes.of(text(random, 0)), line));
                sorted.add(entries.getLast());
            }
            entries.sort(Comparator.comparing(KeyEntry::key));

            assertThat(sorted).containsExactlyElementsOf(entries);
            assertThat(sorted).as("a second time").containsExactlyElementsOf(entries);
            assertThat(directory).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'/a','value':'1','version':'1','create_revision':'2','mod_revision':'2','lease':'0'}",
                "{'key':'/a','value':'1','version':1,'create_revision':2,'mod_revision':2,'lease':null}",
                "{'key':'L2E=','create_revision':2,'mod_revision':2,'version':1,'value':'MQ=='}",
                "{'header':{'cluster_id':14841639068965178418,'revision':2},'kvs':[{'key':'L2E=','mod_revision':2,'value':'MQ=='}],'count':1}"
            })
    void readsWhatGetPrints(String json) throws IOException {
        assertThat(read(json.replace('\'', '"').getBytes(UTF_8))).containsExactly(entry("/a", "1"));
    }

    @Test
    void keysMayHaveTheNamesOfTheFieldsThatGetPrints() throws IOException {
        assertThat(read("{\"key\":\"a\",\"value\":\"b\"}{\"header\":{\"base64\":\"MQ==\"},\"lease\":\"2\"}"
                        .getBytes(UTF_8)))
                .containsExactly(entry("key", "a"), entry("value", "b"), entry("header", "1"), entry("lease", "2"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'header':{'cluster_id':1},'kvs':[{'key':'L2E=','mod_revision':2}]} | --keys-only",
                "{'header':{'cluster_id':1},'kvs':[{'key':'L2E=','mod_revision':2,'value':'MQ=='}],'more':true} | incomplete",
                "{'header':{'cluster_id':1},'kvs':[{'key':'/a!','mod_revision':2,'value':'MQ=='}]} | Base64",
                "{'header':{'cluster_id':1},'kvs':[1]} | no key",
                "{'key':'/app','value':'abcd','mod_revision':2} | Base64",
                "{'header':{'cluster_id':1,'kvs':[ | not valid JSON"
            })
    void refusesOutputOfGetThatWouldDamageKeys(String json, String reason) {
        assertThatThrownBy(() -> read(json.replace('\'', '"').getBytes(UTF_8))).hasMessageContaining(reason);
    }
}
