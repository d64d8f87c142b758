package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/** Logs in with a key or a certificate (RFC 4252, 7): asks whether the server accepts it, then signs. */
final class KeyAuthentication extends AbstractAuthMethod {

    private final byte[] blob;
    private final Signer signer;
    private final boolean asksFirst;

    /** Whatever has the private key. */
    @FunctionalInterface
    interface Signer {
        /** The signature as the protocol encodes it: algorithm and bytes. */
        byte[] sign(byte[] data) throws IOException;
    }

    /** @param blob the key or certificate to offer */
    KeyAuthentication(byte[] blob, Signer signer) {
        this(blob, signer, true);
    }

    /** Signs without asking, which saves a round trip. Not for keys of the agent, where a signature may need a touch. */
    static KeyAuthentication signingAtOnce(byte[] blob, Signer signer) {
        return new KeyAuthentication(blob, signer, false);
    }

    private KeyAuthentication(byte[] blob, Signer signer, boolean asksFirst) {
        super("publickey");
        this.asksFirst = asksFirst;
        this.blob = blob;
        this.signer = signer;
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return asksFirst ? request(false) : signedRequest();
    }

    private SSHPacket request(boolean signed) throws UserAuthException {
        return super.buildReq()
                .putBoolean(signed)
                .putString(KeyBlobs.algorithms(KeyBlobs.type(blob)).getFirst())
                .putString(blob);
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message == Message.USERAUTH_60) {
            params.getTransport().write(signedRequest());
        } else {
            super.handle(message, packet);
        }
    }

    /** If signing fails, the signature is empty: the server refuses it and the next key is tried. */
    private SSHPacket signedRequest() throws UserAuthException {
        SSHPacket request = request(true);
        byte[] signed = new Buffer.PlainBuffer()
                .putString(params.getTransport().getSessionID())
                .putBuffer(request)
                .getCompactData();
        try {
            return request.putString(signer.sign(signed));
        } catch (IOException e) {
            return request.putString(new byte[0]);
        }
    }
}
