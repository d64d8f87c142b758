package dev.quorate.console.completion.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.line.Lexer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BashWordTest {

    private static final String BREAKS = " \t\n\"'@><=;|&(:";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "/d/a|/d/a|~~|NONE",
                "'/d/a|/d/a|~~|SINGLE",
                "/d/'a b|/d/a b|/d/|SINGLE",
                "\"/d/\\$a|/d/$a|~~|DOUBLE",
                "'a:b'c|a:bc|~~|NONE",
                "a\\:b:c|a:b:c|a:b:|NONE",
                "--hosts=a,b|--hosts=a,b|--hosts=|NONE",
                "@etcd1|@etcd1|~~|NONE",
                "x@y|x@y|x|NONE",
                "$'a\\tb|a\tb|~~|ANSI",
                "a\\|a|~~|NONE",
            })
    void knowsWhatIsMeantAndWhatReadlineKeeps(String typed, String meant, String kept, BashQuote open) {
        assertThat(BashWord.of(typed, BREAKS)).isEqualTo(new BashWord(meant, kept, open));
    }

    @Test
    void whatIsTypedOnInAnyQuoteIsReadBackAsItWas() {
        Random random = new Random(7);
        for (int round = 0; round < 20_000; round++) {
            String name = name(random);
            for (BashQuote quote : BashQuote.values()) {
                String begun = quote == BashQuote.ANSI ? "$'" : quote.close();
                String written = quote.written(name);
                String line = begun + written + (closes(quote, written) ? "" : quote.close());

                assertThat(Lexer.lex("x" + line)
                                .lines()
                                .getFirst()
                                .words()
                                .getFirst()
                                .text())
                        .as(line)
                        .isEqualTo("x" + name);
            }
        }
    }

    /** Readline closes a quote unless the line ends with one. */
    private static boolean closes(BashQuote quote, String written) {
        return !written.isEmpty() && !quote.close().isEmpty() && written.endsWith(quote.close());
    }

    private static String name(Random random) {
        String letters = "ab/'\"\\$`!;|&<>()*?[]{}~#=:@ \t\n\r\u0001\u001b\u007f\u0085\u202e\u200bé漢";
        StringBuilder name = new StringBuilder();
        for (int length = random.nextInt(8); length > 0; length--) {
            name.append(letters.charAt(random.nextInt(letters.length())));
        }
        return name.toString();
    }
}
