package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to answer the server's own prompts (RFC 4256). sshj would ask on its reading thread, under the time limit for the
 * server. So each set of prompts ends sshj's attempt, and the answers are sent as the next one.
 */
final class KeyboardAuthentication extends AbstractAuthMethod {

    private static final int MAX_PROMPTS = 20;

    private volatile @Nullable Challenge challenge;
    private @Nullable SSHPacket response;

    private record Challenge(String instruction, List<String> prompts) {}

    KeyboardAuthentication() {
        super("keyboard-interactive");
    }

    /** @return whether the server has asked anything */
    boolean converse(SSHClient client, SshHop hop, LoginDialog dialog) throws IOException, InterruptedException {
        boolean asked = false;
        for (int round = 0; round < MAX_PROMPTS; round++) {
            challenge = null;
            Authentication.offer(client, hop, this);
            Challenge next = challenge;
            if (next == null) {
                break;
            }
            asked |= !next.prompts().isEmpty();
            if (!prepareResponse(next, dialog)) {
                break;
            }
        }
        return asked;
    }

    private boolean prepareResponse(Challenge asked, LoginDialog dialog) throws InterruptedException {
        dialog.show(asked.instruction());
        SSHPacket packet = new SSHPacket(Message.USERAUTH_INFO_RESPONSE)
                .putUInt32(asked.prompts().size());
        for (String prompt : asked.prompts()) {
            Optional<char[]> answer = dialog.answer(prompt);
            if (answer.isEmpty()) {
                return false;
            }
            packet.putSensitiveString(answer.get().clone());
        }
        response = packet;
        return true;
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return response == null ? super.buildReq().putString("").putString("") : response;
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message != Message.USERAUTH_60) {
            super.handle(message, packet);
            return;
        }
        try {
            String instruction = packet.readString() + "\n" + packet.readString();
            packet.readString(); // the language
            List<String> prompts = new ArrayList<>();
            for (long left = Math.min(packet.readUInt32(), MAX_PROMPTS); left > 0; left--) {
                prompts.add(packet.readString());
                packet.readBoolean(); // whether the answer may be shown
            }
            challenge = new Challenge(instruction, prompts);
        } catch (Buffer.BufferException e) {
            throw new UserAuthException(e);
        }
        throw new UserAuthException("the server waits for answers");
    }
}
