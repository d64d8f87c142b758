package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.schmizz.sshj.common.Buffer;

/** The system's ssh on its way to one server. {@link TrustedKeys} judges the host key, and ssh is then given only that key. */
record OpenSsh(Path program, SshHop hop, Optional<SshLogin> jump, SshLimits limits) {

    private static final Duration POLL = Duration.ofMillis(10);
    private static final Pattern PASSPHRASE = Pattern.compile("Enter passphrase for key '(.*)': *");

    /** Empty if it is not installed. */
    static Optional<OpenSsh> to(SshHop hop, Optional<SshLogin> jump, SshLimits limits) {
        return HelperProgram.find("ssh", hop.tokens().environment()).map(ssh -> new OpenSsh(ssh, hop, jump, limits));
    }

    /** {@code ssh -G} prints this keyword since 8.5. */
    boolean isRecent() {
        return hop.options().value("pubkeyacceptedalgorithms").isPresent();
    }

    /** The key or certificate that the server presents. ssh knows no key here, so it stops before the login. */
    PublicKey hostKey(List<String> preferred) throws IOException, InterruptedException {
        try (var ssh = new OpenSshProcess(hop.tokens().environment())) {
            Path file = Files.createFile(ssh.file("presented"));
            Stream<String> others =
                    TrustedKeys.TYPES.stream().flatMap(type -> Stream.of(type, KeyBlobs.certified(type)));
            start(
                    ssh,
                    List.of(
                            arguments().hostKeyAlgorithms(Stream.concat(preferred.stream(), others)),
                            "-oKnownHostsCommand=/bin/sh -c 'echo $1 $2 >>$0' " + file + " %t %K"));
            String errors = awaitExit(ssh);
            byte[] blob = Files.readAllLines(file).stream()
                    .flatMap(line -> KeyBlobs.parse(line).stream())
                    .findFirst()
                    .orElseThrow(() -> failed(errors));
            return new Buffer.PlainBuffer(blob).readPublicKey();
        }
    }

    /** Whether the server accepts a public key. ssh lacks the private key, and reports the answer only in its log. */
    boolean letsIn(PresentedKey trusted, String publicKey) throws IOException, InterruptedException {
        try (var ssh = new OpenSshProcess(hop.tokens().environment())) {
            Path key = Files.writeString(ssh.file("key.pub"), publicKey);
            start(
                    ssh,
                    List.of(
                            trust(ssh, trusted),
                            "-v",
                            "-oBatchMode=yes",
                            "-oPreferredAuthentications=publickey",
                            "-oIdentityAgent=none",
                            "-oIdentitiesOnly=yes",
                            "-oIdentityFile=" + key));
            String log = awaitExit(ssh);
            if (!log.contains("Authentications that can continue")) {
                throw failed(log);
            }
            return log.contains("Server accepts key");
        }
    }

    /**
     * @param prompts whether ssh may ask; a server may count a prompt without an answer as a wrong password
     * @throws IOException with the message of ssh
     */
    SshLink logIn(PresentedKey trusted, LoginDialog dialog, boolean prompts) throws IOException, InterruptedException {
        var ssh = new OpenSshProcess(hop.tokens().environment());
        boolean loggedIn = false;
        try {
            Path socket = ssh.file("master");
            List<String> words = new ArrayList<>(arguments().identities());
            words.addAll(List.of(
                    trust(ssh, trusted), "-oBatchMode=" + (prompts ? "no" : "yes"), "-M", "-S", socket.toString()));
            converse(ssh, start(ssh, words), dialog, socket);
            dialog.confirm();
            loggedIn = true;
            return new ControlLink(program, socket, hop.tokens().environment(), ssh::close);
        } finally {
            if (!loggedIn) {
                ssh.close();
            }
        }
    }

    /** The socket appears when the login is complete. */
    private static void converse(OpenSshProcess ssh, OutputStream answers, LoginDialog dialog, Path socket)
            throws IOException, InterruptedException {
        long silentSince = System.nanoTime();
        while (!Files.exists(socket)) {
            switch (ssh.next(POLL).orElse(null)) {
                case OpenSshProcess.Exits exit -> throw failed(exit.errors());
                case OpenSshProcess.Asks question -> {
                    answer(question, dialog, answers);
                    silentSince = System.nanoTime();
                }
                case null -> {
                    if (System.nanoTime() - silentSince > Authentication.APPROVAL_TIMEOUT.toNanos()) {
                        throw new IOException("the login timed out");
                    }
                }
            }
        }
    }

    /** ssh puts {@code (user@host)} before a prompt of the server. An empty passphrase makes it try the next key. */
    private static void answer(OpenSshProcess.Asks question, LoginDialog dialog, OutputStream answers)
            throws IOException, InterruptedException {
        if (dialog.canAnswer()) {
            dialog.show(question.notice());
        }
        if (question.prompt().isEmpty()) {
            return;
        }
        Matcher key = PASSPHRASE.matcher(question.prompt());
        char[] answer = key.matches()
                ? dialog.passphrase(key.group(1)).orElse(new char[0])
                : dialog.answer(question.prompt().replaceFirst("^\\(\\S+@\\S+\\) ", ""))
                        .orElseThrow(() -> new IOException("the server asks for a password or a code"));
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(CharBuffer.wrap(answer));
        answers.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
        answers.write('\n');
        answers.flush();
    }

    /** Makes {@code key} the only known host key, and returns the option that asks the server for it. */
    private String trust(OpenSshProcess ssh, PresentedKey key) throws IOException {
        Files.writeString(ssh.file("known"), "* " + key.key().text() + "\n");
        return arguments().hostKeyAlgorithms(Stream.of(key.whole().type()));
    }

    /** Of two values for an option, ssh takes the first. */
    private OutputStream start(OpenSshProcess ssh, List<String> first) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(first);
        Optional<ForwardedConnection> route = jump.isPresent()
                ? Optional.of(jump.get().link().forward(hop.address(), hop.port()))
                : hop.options()
                        .enabled("proxycommand")
                        .map(line -> ProxyCommandSocket.start(hop, line).streams());
        if (route.isPresent()) {
            command.add("-oProxyCommand=" + ssh.proxyTo(route.get()));
        }
        command.addAll(arguments().common(ssh.file("known")));
        return ssh.start(command);
    }

    private String awaitExit(OpenSshProcess ssh) throws IOException, InterruptedException {
        if (ssh.next(hop.timeout(limits.connect()).multipliedBy(3)).orElse(null) instanceof OpenSshProcess.Exits exit) {
            return exit.errors();
        }
        throw new IOException("the handshake timed out");
    }

    private OpenSshArguments arguments() {
        return new OpenSshArguments(hop, limits);
    }

    private static IOException failed(String errors) {
        return new IOException(errors.isBlank() ? "ssh exited" : HelperProgram.lastWords(errors));
    }
}
