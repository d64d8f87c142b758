package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hierynomus.sshj.transport.cipher.GcmCiphers;
import java.util.Arrays;
import java.util.Random;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.cipher.Cipher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JdkGcmCipherTest {
    private static final int HEADER = 4;
    private static final int TAG = 16;

    private final Random random = new Random(1);
    private final byte[] key = bytes(32);
    private final byte[] nonce = bytes(12);
    private final Cipher sender = ready(JdkGcmCipher.factory().create(), Cipher.Mode.Encrypt);
    private final Cipher receiver = ready(JdkGcmCipher.factory().create(), Cipher.Mode.Decrypt);

    @Test
    void encryptsPacketsOfEveryLengthAsSshjDoesAndDecryptsThem() {
        Cipher reference = ready(GcmCiphers.AES256GCM().create(), Cipher.Mode.Encrypt);

        for (int length = 16; length < 2100; length += 16) {
            byte[] plain = bytes(HEADER + length + TAG);
            byte[] sent = passed(sender, plain);

            assertThat(sent).isEqualTo(passed(reference, plain));
            assertThat(passed(receiver, sent)).startsWith(Arrays.copyOf(plain, HEADER + length));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, HEADER, 600, HEADER + 2048})
    void refusesAChangedPacket(int changed) {
        byte[] sent = passed(sender, bytes(HEADER + 2048 + TAG));
        sent[changed] ^= 1;

        assertThatThrownBy(() -> passed(receiver, sent)).isInstanceOf(SSHRuntimeException.class);
    }

    private static byte[] passed(Cipher cipher, byte[] packet) {
        byte[] copy = packet.clone();
        cipher.updateWithAAD(copy, 0, HEADER, copy.length - HEADER - TAG);
        return copy;
    }

    private Cipher ready(Cipher cipher, Cipher.Mode mode) {
        cipher.init(mode, key.clone(), nonce.clone());
        return cipher;
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
