package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleReaderTest {

    @ParameterizedTest
    @CsvSource({"-1, ''", "0, ''", "2, a", "3, a漢", "4, a漢", "5, a漢👍", "6, a漢👍b", "80, a漢👍b"})
    void cutsAHintToTheColumnsThatAreLeft(int room, String shown) {
        assertThat(ConsoleReader.cut("a漢👍b", room)).isEqualTo(shown);
    }
}
