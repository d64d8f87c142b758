package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.util.Optional;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.transport.TransportException;

/** Logs in to a server whose host key is trusted: through an open ControlMaster, with the built-in client, or with the system's ssh. */
final class LoginAttempt {

    private final ServerAdmission server;
    private final SshHop hop;
    private final ServerContact contact;
    private final SharedLogins.Server earlier;
    private final Secrets secrets;
    private boolean clientInUse;

    LoginAttempt(ServerAdmission server, ServerContact contact, SharedLogins.Server earlier, Secrets secrets) {
        if (!contact.trusted()) {
            throw new IllegalArgumentException("the host key of " + server.hop() + " was refused");
        }
        this.server = server;
        this.hop = server.hop();
        this.contact = contact;
        this.earlier = earlier;
        this.secrets = secrets;
    }

    SshLogin run(Optional<ControlLink> master) throws InterruptedException {
        try {
            earlier.turn().lockInterruptibly();
            try (var dialog = new LoginDialog(secrets, hop)) {
                Optional<SshLogin> open =
                        earlier.take().or(() -> master.map(link -> shared(new SshLogin(link, Optional.empty()))));
                return open.isPresent() ? open.get() : logIn(dialog);
            } finally {
                earlier.turn().unlock();
            }
        } finally {
            if (!clientInUse) {
                contact.hangUp();
            }
        }
    }

    private SshLogin logIn(LoginDialog dialog) throws InterruptedException {
        if (contact.client().isEmpty()) {
            return withOpenSsh(dialog, Optional.empty());
        }
        SSHClient client = contact.client().get();
        // sshd penalizes each connection on which it has refused a key, even if the next one succeeds.
        if (LoginMethod.hasKeyForOpenSsh(hop) && hasRecentOpenSsh()) {
            contact.hangUp();
            return withOpenSsh(dialog, Optional.empty());
        }
        var authentication = new Authentication(client, hop, secrets, dialog);
        Failure refusal;
        try {
            if (authentication.withKeys() || (asksItself(client) && authentication.withAnswers())) {
                server.clients().keepAlive(client);
                clientInUse = true;
                var login = new SshLogin(new SshjLink(client), server.jump());
                return authentication.mayHaveUsedCode() ? shared(login) : login;
            }
            refusal = authentication.refusal();
        } catch (IOException e) {
            refusal = tooManyFailures(e, authentication);
        } catch (IllegalStateException e) { // sshj throws this if the server has gone
            throw ConnectFailure.of(
                    hop,
                    new IOException("the server closed the connection", e),
                    server.limits().connect());
        }
        if (authentication.hasAsked() || !LoginMethod.openSshHasMore(client, hop)) {
            throw refused(refusal, dialog);
        }
        contact.hangUp();
        return withOpenSsh(dialog, Optional.of(refusal));
    }

    private boolean asksItself(SSHClient client) throws InterruptedException {
        return earlier.refusal(secrets.person()).isEmpty()
                && !(hasRecentOpenSsh() && LoginMethod.needsOpenSsh(client, hop));
    }

    private boolean hasRecentOpenSsh() throws InterruptedException {
        return server.openSsh().filter(OpenSsh::isRecent).isPresent();
    }

    /** @throws OperatorException if the connection was lost for another reason */
    private Failure tooManyFailures(IOException e, Authentication authentication) throws InterruptedException {
        Interruptions.rethrow(e);
        IOException reason = ConnectFailure.cause(e, TransportException.class)
                .map(IOException.class::cast)
                .orElse(e);
        if (!String.valueOf(reason.getMessage()).contains("Too many authentication failures")) {
            throw ConnectFailure.of(hop, reason, server.limits().connect());
        }
        return authentication.hasAsked()
                ? authentication.refusal()
                : new Failure(
                        hop + " closed the login after too many rejected keys",
                        "correct the path of the private key",
                        ExitCode.BAD_CONNECTION);
    }

    /** @param ofSshj empty if the built-in client could not try */
    private SshLogin withOpenSsh(LoginDialog dialog, Optional<Failure> ofSshj) throws InterruptedException {
        Optional<Failure> before = earlier.refusal(secrets.person());
        if (before.isPresent()) {
            throw LoginRefusedException.of(before.get());
        }
        try {
            OpenSsh ssh = server.openSsh().orElseThrow(() -> new IOException("OpenSSH is not installed"));
            return shared(new SshLogin(
                    ssh.logIn(contact.key(), dialog, ofSshj.isEmpty() || dialog.canAnswer()), server.jump()));
        } catch (IOException e) {
            Interruptions.rethrow(e);
            Failure alone = new Failure(
                    "cannot log in to %s with ssh: %s".formatted(hop, e.getMessage()),
                    "test the login in a terminal: ssh " + hop.sshArguments(),
                    ExitCode.BAD_CONNECTION);
            if (ofSshj.isEmpty() && dialog.answered().isEmpty()) { // it may have been the network, so it is tried again
                throw LoginRefusedException.of(dialog.missingAnswer().orElse(alone));
            }
            throw refused(ofSshj.map(first -> ConnectFailure.ofBoth(first, e)).orElse(alone), dialog);
        }
    }

    private SshLogin shared(SshLogin login) {
        earlier.keep(Optional.of(login));
        return login;
    }

    private OperatorException refused(Failure refusal, LoginDialog dialog) {
        Failure failure = dialog.missingAnswer().orElse(refusal);
        earlier.refuse(failure, secrets.person());
        return LoginRefusedException.of(failure);
    }
}
