package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UnquotingTest {

    @Test
    void readsBackWhateverWasQuoted() {
        List<String> pieces = List.of(
                "a", "x41", "n", " ", "'", "\"", "\\", "$", "`", "\n", "\t", "\u200b", "\udb40\udc01", "é", "#");
        var random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            var word = new ByteArrayOutputStream();
            for (int count = random.nextInt(6); count > 0; count--) {
                word.writeBytes(
                        random.nextInt(8) == 0
                                ? new byte[] {(byte) random.nextInt(256)}
                                : RawText.bytes(pieces.get(random.nextInt(pieces.size()))));
            }
            String quoted = Quoting.of(word.toByteArray());

            assertThat(RawText.bytes(Quoting.unquoted(quoted))).as(quoted).isEqualTo(word.toByteArray());
        }
    }
}
