package dev.quorate.adapter.remote.ssh;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkedStreamTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 100})
    void findsMarksHoweverTheBytesArrive(int piece) throws Exception {
        var stream = new MarkedStream(new ByteArrayInputStream("a@en@@end042@endrest@e".getBytes(US_ASCII)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                return super.read(bytes, offset, Math.min(piece, length));
            }
        });

        assertThat(stream.until("@end")).hasContent("a@en@");
        assertThat(stream.status()).isEqualTo(42);
        assertThat(stream.until("@end")).isEmpty();
        assertThatThrownBy(() -> stream.until("@end").readAllBytes()).isInstanceOf(EOFException.class);
    }

    @Test
    void noticesACutAtAnyByte() {
        byte[] reply = "text@end042".getBytes(US_ASCII);
        for (int length = 0; length < reply.length; length++) {
            var stream = new MarkedStream(new ByteArrayInputStream(reply, 0, length));

            assertThatThrownBy(() -> {
                        stream.until("@end").readAllBytes();
                        stream.status();
                    })
                    .isInstanceOf(EOFException.class);
        }
    }
}
