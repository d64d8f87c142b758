package dev.quorate.adapter.remote.ssh;

import com.hierynomus.sshj.transport.cipher.GcmCipher;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import javax.crypto.NoSuchPaddingException;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.cipher.Cipher;

/**
 * sshj's {@code aes256-gcm@openssh.com} (RFC 5647) on the JDK's AES, which uses the processor's AES instructions. sshj itself
 * takes all ciphers from Bouncy Castle, which needs several times as long for a snapshot.
 */
final class JdkGcmCipher extends GcmCipher {
    static final String NAME = "aes256-gcm@openssh.com";

    private static final String TRANSFORMATION = "AES/GCM/NoPadding";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int KEY_BYTES = 32;

    /**
     * Bytes encrypted by one call. The JVM uses the AES instructions only after some thousand calls, which would be 100 MB of
     * whole packets.
     */
    private static final int SLICE = 512;

    private JdkGcmCipher() {
        super(NONCE_BYTES, TAG_BYTES, KEY_BYTES, "AES", TRANSFORMATION);
    }

    static Factory.Named<Cipher> factory() {
        return new Factory.Named<>() {
            @Override
            public String getName() {
                return NAME;
            }

            @Override
            public Cipher create() {
                return new JdkGcmCipher();
            }
        };
    }

    @Override
    protected void initCipher(javax.crypto.Cipher ofBouncyCastle, Mode direction, byte[] key, byte[] nonce)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        try {
            cipher = javax.crypto.Cipher.getInstance(TRANSFORMATION);
        } catch (NoSuchAlgorithmException | NoSuchPaddingException e) {
            throw new IllegalStateException("every JDK has " + TRANSFORMATION, e);
        }
        super.initCipher(cipher, direction, key, nonce);
    }

    @Override
    public void update(byte[] packet, int offset, int length) {
        int done = 0;
        for (; mode == Mode.Encrypt && length - done > SLICE; done += SLICE) {
            encryptSlice(packet, offset + done);
        }
        super.update(packet, offset + done, length - done);
    }

    private void encryptSlice(byte[] packet, int offset) {
        try {
            if (getInitializedCipherInstance().update(packet, offset, SLICE, packet, offset) != SLICE) {
                throw new GeneralSecurityException(cipher.getProvider() + " held back whole blocks");
            }
        } catch (GeneralSecurityException e) {
            throw new SSHRuntimeException("cannot encrypt a packet", e);
        }
    }
}
