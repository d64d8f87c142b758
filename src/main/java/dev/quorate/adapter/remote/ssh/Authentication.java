package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AuthKeyboardInteractive;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthNone;
import net.schmizz.sshj.userauth.method.AuthPassword;
import net.schmizz.sshj.userauth.method.AuthPublickey;
import net.schmizz.sshj.userauth.method.PasswordResponseProvider;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.PasswordUtils;

/**
 * Logs in with the keys of the agent, then key files without a passphrase, then those with one, then a password. Methods that
 * need an operator come last, and questions are asked only if an operator is present.
 */
final class Authentication {

    /** Servers delay their answer by some seconds after a failed attempt. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Secrets secrets;
    private final Map<String, String> environment;

    Authentication(Secrets secrets, Map<String, String> environment) {
        this.secrets = secrets;
        this.environment = environment;
    }

    /** @throws OperatorException naming the methods tried */
    void logIn(SSHClient client, SshHop stop) throws IOException, InterruptedException {
        client.getTransport().setTimeoutMs((int) PATIENCE.toMillis());
        List<String> tried = new ArrayList<>();
        List<KeyFile> files = keyFiles(client, stop);
        if (offered(client, stop, ready(files, stop, tried))) {
            return;
        }
        for (KeyFile file : files) {
            if (file.state() == KeyFile.State.LOCKED && unlocked(client, stop, file, tried)) {
                return;
            }
        }
        if (takesPassword(client) && withPassword(client, stop, tried)) {
            return;
        }
        throw refused(stop, tried);
    }

    private List<KeyFile> keyFiles(SSHClient client, SshHop stop) throws IOException {
        List<KeyFile> files = new ArrayList<>();
        for (Path path : stop.identities()) {
            if (!Files.isReadable(path)) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the private key %s of host %s cannot be read".formatted(path, stop.name()),
                        "name another with --identity, or in IdentityFile of ~/.ssh/config");
            }
            files.add(KeyFile.open(client, path, new char[0]));
        }
        return files;
    }

    private List<AuthMethod> ready(List<KeyFile> files, SshHop stop, List<String> tried) {
        List<AuthMethod> methods = new ArrayList<>();
        for (Agent.Identity identity : agentIdentities(stop)) {
            methods.add(new AgentAuthentication(agent().orElseThrow(), identity));
            tried.add(identity.comment() + " of the agent");
        }
        for (KeyFile file : files) {
            switch (file.state()) {
                case READY -> {
                    methods.add(new AuthPublickey(file.provider()));
                    tried.add(file.path().toString());
                }
                case BROKEN -> tried.add("%s, which is not a private key (%s)".formatted(file.path(), file.trouble()));
                case LOCKED -> {}
            }
        }
        return methods;
    }

    private Optional<Agent> agent() {
        return Optional.ofNullable(environment.get("SSH_AUTH_SOCK"))
                .filter(socket -> !socket.isEmpty())
                .map(socket -> new Agent(Path.of(socket)));
    }

    /** An agent that cannot be reached counts as empty. If only the named identities may be tried, other keys are left out. */
    private List<Agent.Identity> agentIdentities(SshHop stop) {
        if (agent().isEmpty()) {
            return List.of();
        }
        try {
            return agent().get().identities().stream()
                    .filter(identity -> !stop.identitiesOnly() || isOneOf(stop.identities(), identity))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static boolean isOneOf(List<Path> files, Agent.Identity identity) {
        return files.stream().anyMatch(file -> {
            try {
                String[] words =
                        Files.readString(Path.of(file + ".pub")).strip().split("\\s+");
                return words.length > 1 && Arrays.equals(Base64.getDecoder().decode(words[1]), identity.blob());
            } catch (IOException | IllegalArgumentException e) {
                return false;
            }
        });
    }

    /** Without a key to offer, the method {@code none} makes the server list the methods it allows. */
    private static boolean offered(SSHClient client, SshHop stop, List<AuthMethod> methods) throws IOException {
        try {
            client.auth(stop.user(), methods.isEmpty() ? List.of(new AuthNone()) : methods);
            return true;
        } catch (UserAuthException e) {
            return refusal(e);
        }
    }

    /** A timeout is not a refusal: the late answer would be taken for the answer to the next attempt. */
    private static boolean refusal(UserAuthException e) throws UserAuthException {
        if (ConnectFailure.cause(e, TimeoutException.class).isPresent()) {
            throw e;
        }
        return false;
    }

    private boolean unlocked(SSHClient client, SshHop stop, KeyFile file, List<String> tried)
            throws IOException, InterruptedException {
        KeyFile[] opened = {file};
        boolean right = secrets.open("passphrase " + file.path(), "Passphrase of " + file.path() + ": ", passphrase -> {
            opened[0] = KeyFile.open(client, file.path(), passphrase);
            return opened[0].state() == KeyFile.State.READY;
        });
        if (!right) {
            tried.add(file.path()
                    + (secrets.person() ? ", whose passphrase was not given" : ", which needs a passphrase"));
            return false;
        }
        tried.add(file.path().toString());
        return offered(client, stop, List.of(new AuthPublickey(opened[0].provider())));
    }

    private static boolean takesPassword(SSHClient client) {
        return client.isConnected() && (allows(client, "password") || allows(client, "keyboard-interactive"));
    }

    private static boolean allows(SSHClient client, String method) {
        return client.getUserAuth().getAllowedMethods().stream().anyMatch(method::equals);
    }

    private boolean withPassword(SSHClient client, SshHop stop, List<String> tried)
            throws IOException, InterruptedException {
        if (secrets.person()) {
            tried.add("a password");
        }
        String prompt = "Password of " + stop + ": ";
        return secrets.open("password " + stop.user(), prompt, password -> {
            try {
                client.auth(stop.user(), passwordMethod(client, PasswordUtils.createOneOff(password.clone())));
                return true;
            } catch (UserAuthException e) {
                return refusal(e);
            }
        });
    }

    /** Tries one method only: a server counts failed attempts, and ends the connection after a few. */
    private static AuthMethod passwordMethod(SSHClient client, PasswordFinder password) {
        return allows(client, "password")
                ? new AuthPassword(password)
                : new AuthKeyboardInteractive(new PasswordResponseProvider(password));
    }

    private static OperatorException refused(SshHop stop, List<String> tried) {
        String what = tried.isEmpty()
                ? "no private key to log in to %s with".formatted(stop)
                : "%s rejected every method tried: %s".formatted(stop, String.join(", ", tried));
        String hint =
                "name the user and key with --ssh-user and --identity, or copy your key there: host copy-key --hosts "
                        + stop.login();
        return new OperatorException(new Failure(what, hint, ExitCode.BAD_CONNECTION));
    }
}
