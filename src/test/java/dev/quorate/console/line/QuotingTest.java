package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuotingTest {

    private static final int ROUNDS = 20_000;
    private static final String PIECES = "abz0129 \t\n\r"
            + "\\'\"`$!#;|&<>(){}[]*?~@-=%^,./:_+\u0000\u0001\u0007\u001b\u007f"
            + "\u0085\u009b\u00a0\u00ad\u00e9\u0301\u061c\u200b\u200d\u202e\u2028\u2066\u3000\u2038\ufeff\ufffd\uffff"
            + "\ud83d\ude00\udb40\udc41\ud800\udbff\udc00\udc80\udcff\udfff";
    private static final String[] WORDS = {
        "", "$'", "'", "\\x", "\\", "${x}", "${env:HOME}", "<<", ">>", "2>&1", "&&", "||", "#", "\r\n", "$(", "-x", "@x"
    };

    private static List<String> words(String text, ScriptVariables variables) {
        Lexed lexed = variables == null ? Lexer.lex(text) : Lexer.lex(text, variables);
        assertThat(lexed.faults()).as(text).isEmpty();
        assertThat(lexed.lines()).as(text).hasSize(1);
        return lexed.lines().getFirst().texts();
    }

    /** In front of, between and after other words, at the prompt and in a script. */
    private static void assertReadBack(String word) {
        String quoted = Quoting.of(word);
        String expected = RawText.normal(word);
        for (ScriptVariables variables :
                new ScriptVariables[] {null, new ScriptVariables(Map.of("x", "filled"), Map.of())}) {
            assertThat(words(quoted, variables)).containsExactly(expected);
            assertThat(words("put " + quoted + " after # comment", variables))
                    .containsExactly("put", expected, "after");
            assertThat(words(quoted + " " + quoted + "\n", variables)).containsExactly(expected, expected);
        }
        assertThat(quoted.codePoints()).noneMatch(Character::isISOControl);
    }

    private static String randomWord(Random random) {
        var word = new StringBuilder();
        for (int left = random.nextInt(9); left > 0; left--) {
            switch (random.nextInt(8)) {
                case 0 -> word.appendCodePoint(random.nextInt(Character.MAX_CODE_POINT + 1));
                case 1 -> word.append((char) random.nextInt(0x10000));
                case 2 -> word.append(WORDS[random.nextInt(WORDS.length)]);
                default -> word.append(PIECES.charAt(random.nextInt(PIECES.length())));
            }
        }
        return word.toString();
    }

    @Test
    void anyWordIsReadBackAsExactlyOne() {
        Random random = new Random(61);
        for (int round = 0; round < ROUNDS; round++) {
            assertReadBack(randomWord(random));
        }
    }

    @Test
    void anyBytesAreReadBack() {
        Random random = new Random(62);
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = new byte[random.nextInt(12)];
            random.nextBytes(bytes);

            String word = words(Quoting.of(bytes), null).getFirst();

            assertThat(Bytes.of(word)).isEqualTo(Bytes.of(bytes));
            assertThat(Bytes.of(bytes).word()).isEqualTo(word);
        }
    }

    @Test
    void whatAWordWasBegunWithMakesNoDifference() {
        Random random = new Random(63);
        for (int round = 0; round < ROUNDS; round++) {
            String word = randomWord(random);
            for (char open : new char[] {0, '\'', '"', Quoting.DOLLAR}) {
                assertThat(words("get " + Quoting.begun(word, open, true), null))
                        .containsExactly("get", RawText.normal(word));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "/a/b-c_d.e:f,g=h@i%j+k^l",
                "-x",
                "@x",
                "ünïcödé",
                "a#b",
                "*",
                "~",
                "x!",
                "{a}",
                "\ud83d\ude00"
            })
    void leavesWhatNeedsNoQuotesAlone(String word) {
        assertThat(Quoting.of(word)).isEqualTo(word);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            quoteCharacter = '~',
            value = {
                "~~ ''",
                "~a b~ ~'a b'~",
                "it's \"it's\"",
                "it's\"$x \"it's\\\"\\$x\"",
                "> '>'",
                "a|b 'a|b'",
                "#x '#x'",
                "$x '$x'",
                "back\\slash 'back\\slash'",
                "$(x) '$(x)'",
            })
    void quotesWhatTheLineWouldTakeForMore(String word, String quoted) {
        assertThat(Quoting.of(word)).isEqualTo(quoted);
    }

    @Test
    void showsWhatCannotBeSeen() {
        assertThat(Quoting.of("root\nhost exec 'rm'")).isEqualTo("$'root\\nhost exec \\'rm\\''");
        assertThat(Quoting.of("\u001b]0;x\u0007\r\u0085\u202e\u200b\u00a0"))
                .isEqualTo("$'\\x1b]0;x\\x07\\r\\u0085\\u202e\\u200b\\u00a0'");
        assertThat(Quoting.of(new byte[] {'a', (byte) 0xfd})).isEqualTo("$'a\\xfd'");
        assertThat(Quoting.of("\ud800")).isEqualTo("$'\\xed\\xa0\\x80'");
        assertThat(Quoting.of(Character.toString(0xe0041))).isEqualTo("$'\\U000e0041'");
    }
}
