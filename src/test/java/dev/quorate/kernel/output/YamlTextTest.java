package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

class YamlTextTest {

    private static Object read(String yaml) {
        return new Yaml(new SafeConstructor(new LoaderOptions())).load(yaml);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "~",
                "no",
                "Off",
                "Y",
                "n",
                "null",
                "TRUE",
                "1",
                "0",
                "007",
                "0x1F",
                "0b1",
                "1_000",
                "3.5",
                "1e3",
                "1.",
                ".5",
                ".inf",
                ".NaN",
                "...",
                "---",
                "-",
                "12:30",
                "12:30:45",
                "1:60",
                "2026-12-18",
                "2026-12-18T10:00:00Z",
                "10.0.0.1",
                "10.0.0.1:2379",
                "3.5.30",
                "a: b",
                "a:",
                ":a",
                "a #b",
                "#a",
                "a,b",
                "[a]",
                "{a}",
                "&a",
                "*a",
                "!a",
                "%a",
                "@a",
                "`a`",
                "'a'",
                "\"a\"",
                "a\\b",
                "a\nb",
                "a\tb",
                "\u0007",
                "\u00a0",
                "\u2028",
                "é",
                "😀",
                "=",
                "<<",
                "/etc/ssl",
                "https://[::1]:2379"
            })
    void aWordIsReadAgainAsTheSameText(String text) {
        String word = YamlText.word(text);

        assertThat(read("{key: " + word + ", list: [" + word + ", x]}"))
                .isEqualTo(Map.of("key", text, "list", List.of(text, "x")));
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1:2379", "https://10.0.0.1:2379", "/etc/ssl/ca.crt", "3.5.30", "etcd-1", "root@h1"})
    void quotesNoMoreThanItMust(String text) {
        assertThat(YamlText.word(text)).isEqualTo(text);
    }
}
