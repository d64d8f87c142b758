package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthNone;
import net.schmizz.sshj.userauth.method.AuthPassword;
import net.schmizz.sshj.userauth.password.PasswordUtils;

/**
 * One login with the built-in client: the keys that are ready, then key files with a passphrase, then the server's prompts or a
 * password. A server may want several of these, in its own order.
 */
final class Authentication {

    /** Servers delay their answer by some seconds after a failed attempt. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A second factor may wait for an approval on a phone. */
    static final Duration APPROVAL_TIMEOUT = Duration.ofSeconds(90);

    private static final int MAX_FACTORS = 3;

    private final SSHClient client;
    private final SshHop hop;
    private final Secrets secrets;
    private final LoginDialog dialog;
    private final List<String> tried = new ArrayList<>();
    private boolean prompted;
    private boolean passphraseWithheld;

    Authentication(SSHClient client, SshHop hop, Secrets secrets, LoginDialog dialog) {
        this.client = client;
        this.hop = hop;
        this.secrets = secrets;
        this.dialog = dialog;
    }

    /** @return whether the login is complete */
    boolean withKeys() throws IOException, InterruptedException {
        client.getTransport().setTimeoutMs((int) TIMEOUT.toMillis());
        tried.clear();
        LoginKeys keys = LoginKeys.of(client, hop, tried);
        offerKeys(keys.ready());
        for (KeyFile file : keys.locked()) {
            Optional<KeyFile> opened = wants(LoginMethod.PUBLIC_KEY) ? unlock(file) : Optional.empty();
            if (opened.isPresent()) {
                offerKeys(keys.of(opened.get()));
            }
        }
        return client.isAuthenticated();
    }

    /** Without a key to offer, the method {@code none} makes the server list the methods it allows. */
    private void offerKeys(List<AuthMethod> methods) throws IOException {
        for (AuthMethod method : methods.isEmpty() ? List.<AuthMethod>of(new AuthNone()) : methods) {
            offer(client, hop, method);
            if (client.isAuthenticated() || !LoginMethod.PUBLIC_KEY.isOfferedTo(client)) {
                return;
            }
        }
    }

    /** A timeout is not a refusal: the late answer would be taken for the answer to the next attempt. */
    static void offer(SSHClient client, SshHop hop, AuthMethod method) throws IOException {
        try {
            client.auth(hop.user(), method);
        } catch (UserAuthException e) {
            if (ConnectFailure.cause(e, TimeoutException.class).isPresent()
                    || ConnectFailure.cause(e, InterruptedException.class).isPresent()
                    || ConnectFailure.cause(e, TransportException.class).isPresent()) {
                throw e;
            }
        }
    }

    private Optional<KeyFile> unlock(KeyFile file) throws IOException, InterruptedException {
        KeyFile[] opened = {file};
        boolean right =
                secrets.open("passphrase " + file.path(), "Passphrase for " + file.path() + ": ", passphrase -> {
                    opened[0] = KeyFile.open(client, file.path(), passphrase);
                    return opened[0].state() == KeyFile.State.READY;
                });
        if (!right) {
            passphraseWithheld = secrets.person();
            tried.add(file.path()
                    + (secrets.person() ? ", whose passphrase was not entered" : ", which needs a passphrase"));
            return Optional.empty();
        }
        return Optional.of(opened[0]);
    }

    /** Follows {@link #withKeys}, and returns whether the login is complete. */
    boolean withAnswers() throws IOException, InterruptedException {
        for (int factor = 0; factor < MAX_FACTORS && (dialog.canAnswer() || hadSeveralFactors()); factor++) {
            if (!answer()) {
                return false;
            }
            dialog.confirm();
            if (client.isAuthenticated() || (wants(LoginMethod.PUBLIC_KEY) && withKeys())) {
                return true;
            }
        }
        return false;
    }

    /** Sends a password only if the server has no prompts: it counts failed attempts, and ends the connection after a few. */
    private boolean answer() throws IOException, InterruptedException {
        List<String> before = offeredMethods();
        boolean prompting = wants(LoginMethod.KEYBOARD);
        for (int attempt = 0; attempt <= Secrets.TRIES + 1 && dialog.mayTryAgain(); attempt++) {
            if (prompting) {
                client.getTransport().setTimeoutMs((int) APPROVAL_TIMEOUT.toMillis());
                prompting = new KeyboardAuthentication().converse(client, hop, dialog);
                prompted |= prompting;
                client.getTransport().setTimeoutMs((int) TIMEOUT.toMillis());
            } else {
                Optional<char[]> password = wants(LoginMethod.PASSWORD) ? dialog.password() : Optional.empty();
                if (password.isEmpty()) {
                    return false;
                }
                offer(
                        client,
                        hop,
                        new AuthPassword(
                                PasswordUtils.createOneOff(password.get().clone())));
            }
            if (client.isAuthenticated()
                    || (hadSeveralFactors() && !offeredMethods().equals(before))) {
                return true;
            }
        }
        return false;
    }

    private List<String> offeredMethods() {
        return List.copyOf(client.getUserAuth().getAllowedMethods());
    }

    private boolean wants(LoginMethod method) {
        return client.isConnected()
                && !client.isAuthenticated()
                && method.isOfferedTo(client)
                && method.turnedOffBy(hop.options()).isEmpty();
    }

    /** Some servers call their code a password. */
    boolean mayHaveUsedCode() {
        return prompted || hadSeveralFactors();
    }

    private boolean hadSeveralFactors() {
        return client.getUserAuth().hadPartialSuccess();
    }

    /** Whether another client would only ask the same again. */
    boolean hasAsked() {
        return passphraseWithheld
                || dialog.hadSecondFactor()
                || !dialog.answered().isEmpty();
    }

    /** Names the methods that were tried. */
    Failure refusal() {
        String limits = LoginMethod.untried(client, hop.options());
        if (hadSeveralFactors()) {
            String rest = dialog.answered().isEmpty() || LoginMethod.PUBLIC_KEY.isOfferedTo(client)
                    ? "also requires " + Excerpt.of(String.join(" or ", offeredMethods()), 100)
                    : "rejected " + dialog.answered().getLast();
            return new Failure(
                    "%s accepted the first step of the login, but %s".formatted(hop, rest),
                    "test the login in a terminal: ssh " + hop.sshArguments() + limits,
                    ExitCode.BAD_CONNECTION);
        }
        List<String> all =
                Stream.concat(tried.stream(), dialog.answered().stream()).toList();
        String what = all.isEmpty()
                ? "no private key is available to log in to %s".formatted(hop)
                : "%s rejected every login method that was tried: %s".formatted(hop, String.join(", ", all));
        String hint = "set User and IdentityFile in ~/.ssh/config (or ssh.user and ssh.identity in the cluster"
                + " file), or copy your public key to the host: host copy-key --hosts " + hop.login();
        return new Failure(what, hint + limits, ExitCode.BAD_CONNECTION);
    }
}
