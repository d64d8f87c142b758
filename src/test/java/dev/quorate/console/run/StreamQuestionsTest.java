package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.kernel.command.EndOfInputException;
import dev.quorate.kernel.output.RawText;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamQuestionsTest {

    @Test
    void endsWhereNobodyAnswers() {
        StreamQuestions questions = new StreamQuestions(InputStream.nullInputStream(), false);

        assertThatThrownBy(() -> questions.readSecret("Passphrase of ca.key: "))
                .isInstanceOf(EndOfInputException.class);
        assertThatThrownBy(() -> questions.readLine("compare> ")).isInstanceOf(EndOfInputException.class);
    }

    @Test
    void takesALineByteForByteAndASecretAsTextOnly() {
        byte[] raw = {'a', (byte) 0xfd, '\n', (byte) 0xfd, '\n'};
        StreamQuestions questions = new StreamQuestions(new ByteArrayInputStream(raw), false);

        assertThat(RawText.bytes(questions.readLine(""))).containsExactly('a', 0xfd);
        assertThatThrownBy(() -> questions.readSecret(""))
                .hasMessage("the answer on standard input is not valid UTF-8");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void secretsAreTheSameInEachEncoding(Charset charset, boolean marked) {
        byte[] bytes = ((marked ? "\ufeff" : "") + "password\u4e0a\r\nsecond\r\n").getBytes(charset);
        StreamQuestions questions = new StreamQuestions(new ByteArrayInputStream(bytes), false);

        assertThat(new String(questions.readSecret(""))).isEqualTo("password\u4e0a");
        assertThat(new String(questions.readSecret(""))).isEqualTo("second");
    }

    @Test
    void utf16WithoutAMarkIsNoSecret() {
        var in = new ByteArrayInputStream("password\r\n".getBytes(StandardCharsets.UTF_16LE));

        assertThatThrownBy(() -> new StreamQuestions(in, false).readSecret("")).hasMessageContaining("not UTF-8 text");
    }

    @Test
    void takesALineForEachAnswer() {
        StreamQuestions questions =
                new StreamQuestions(new ByteArrayInputStream("one\r\ntwo".getBytes(StandardCharsets.US_ASCII)), false);

        assertThat(questions.readLine("")).isEqualTo("one");
        assertThat(questions.readSecret("")).containsExactly('t', 'w', 'o');
    }
}
