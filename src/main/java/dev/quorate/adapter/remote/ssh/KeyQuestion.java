package dev.quorate.adapter.remote.ssh;

import java.util.Base64;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/** Asks a server whether it accepts a key, without signing (RFC 4252, 7): this needs no private key and does not log in. */
final class KeyQuestion extends AbstractAuthMethod {

    private final String algorithm;
    private final byte[] blob;
    private boolean taken;

    /** @param publicKey type and Base64, as in {@code authorized_keys} */
    KeyQuestion(String publicKey) {
        super("publickey");
        String[] words = publicKey.split("\\s+");
        algorithm = words[0].equals("ssh-rsa") ? "rsa-sha2-512" : words[0];
        blob = Base64.getDecoder().decode(words[1]);
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return super.buildReq().putBoolean(false).putString(algorithm).putString(blob);
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message == Message.USERAUTH_60) {
            taken = true;
            throw new UserAuthException("it was only asked");
        }
        super.handle(message, packet);
    }

    /** Whether the server accepts the key. */
    boolean taken() {
        return taken;
    }
}
