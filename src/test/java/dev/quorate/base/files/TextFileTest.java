package dev.quorate.base.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {

    private static final String TEXT = "name,zone\r\ndb1,Zürich 💥\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void followsAByteOrderMark(String charset) {
        assertThat(TextFile.decode(("\ufeff" + TEXT).getBytes(Charset.forName(charset))))
                .isEqualTo(TEXT);
    }

    @Test
    void leavesBinaryDataAsItIs() {
        byte[] der = {0x30, (byte) 0x82, '\n', 0, (byte) 0xff, 0};

        assertThat(TextFile.asUtf8(der)).isEqualTo(der);
        assertThat(TextFile.lineWithNul(der)).hasValue(2);
    }

    @Test
    void removesWhatCannotBeSeen() {
        assertThat(TextFile.withoutInvisible("a\u00a0b\u200b\ufeff\t\u202fc\u00ad\n"))
                .isEqualTo("a b\t c\n");
    }
}
