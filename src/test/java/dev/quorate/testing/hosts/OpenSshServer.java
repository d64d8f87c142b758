package dev.quorate.testing.hosts;

import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A real OpenSSH server of its own on a loopback address and a free port, for logins that need no whole host. It lets in who
 * runs the tests, by the keys it is told of; as root it has its own list of users too, of whom {@value #GUEST} has a password.
 * Without the program, tests are skipped.
 */
public final class OpenSshServer implements AutoCloseable {

    /** Whom only a password lets in. */
    public static final String GUEST = "guest";

    public static final String GUEST_PASSWORD = "guest-password";

    public static final String CODE_PROMPT = "STRESS Password:";

    private static final String ADDRESS = "127.0.0.1";
    private static final int MAX_POLLS = 200;

    /** Other users than the machine's, seen by this server alone. {@code $1} has their files, the rest is the server. */
    private static final String WITH_USERS = """
        mount --bind "$1/passwd" /etc/passwd && mount --bind "$1/shadow" /etc/shadow &&
        { [ ! -d "$1/pam.d" ] || mount --bind "$1/pam.d" /etc/pam.d; } &&
        mount -t tmpfs none /run && mkdir -m 755 /run/sshd && shift && exec "$@"
        """;

    private final Path directory;
    private final int port;
    private final Process process;

    private OpenSshServer(Path directory, int port, Process process) {
        this.directory = directory;
        this.port = port;
        this.process = process;
    }

    /**
     * @param directory for the server's files; empty, or with host keys such as {@code host_ed25519}
     * @param settings lines of {@code sshd_config} that count before the usual ones
     */
    public static OpenSshServer start(Path directory, String... settings) throws IOException, InterruptedException {
        Path program = Tools.require("sshd");
        Tools.require("ssh-keygen");
        Files.createDirectories(directory);
        int port = TestPorts.next(ADDRESS);
        configure(directory, port, settings);
        List<String> command = new ArrayList<>();
        if (isRoot()) {
            addUsers(directory);
            command.addAll(List.of("unshare", "--mount", "sh", "-c", WITH_USERS, "sh", directory.toString()));
        }
        Path configuration = directory.resolve("sshd_config");
        command.addAll(List.of(program.toString(), "-D", "-e", "-f", configuration.toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        OpenSshServer server = new OpenSshServer(directory, port, builder.start());
        server.awaitListening();
        return server;
    }

    /**
     * A server whose PAM asks {@value #CODE_PROMPT}, and accepts each word that begins with {@code code} once. Needs root.
     *
     * @param methods as for AuthenticationMethods
     */
    public static OpenSshServer withCodes(Path directory, String methods, String... settings)
            throws IOException, InterruptedException {
        Path pam = Files.createDirectories(directory.resolve("pam.d"));
        Path check = Files.writeString(
                directory.resolve("check"),
                "word=$(tr -d '\\0'); case $word in code*) exec mkdir \"$0.$word\"; esac; exit 1");
        Files.write(
                pam.resolve("sshd"),
                List.of(
                        "auth required pam_stress.so",
                        "auth required pam_exec.so quiet expose_authtok /bin/sh " + check,
                        "account required pam_permit.so",
                        "session required pam_permit.so"));
        List<String> lines = new ArrayList<>(List.of(settings));
        lines.addAll(List.of("UsePAM yes", "AuthenticationMethods " + methods));
        return start(directory, lines.toArray(String[]::new));
    }

    /** How many logins it has completed. */
    public long logins() throws IOException {
        return log().lines().filter(line -> line.startsWith("Accepted ")).count();
    }

    /** How many connections it has accepted, with {@code LogLevel VERBOSE}. It logs each one before it answers, but its end at any time. */
    public long connections() throws IOException {
        return log().lines().filter(line -> line.startsWith("Connection from ")).count();
    }

    /** Whether it has users of its own, so that {@link #GUEST} may come in. */
    public static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    public int port() {
        return port;
    }

    /** As a client names it with user and port. */
    public String login() {
        return System.getProperty("user.name") + "@" + place();
    }

    /** As {@link #login}, of another user. */
    public String login(String user) {
        return user + "@" + place();
    }

    private String place() {
        return ADDRESS + ":" + port;
    }

    /** As {@code known_hosts} names it. */
    public String knownAs() {
        return "[" + ADDRESS + "]:" + port;
    }

    /** Its line in {@code known_hosts} with the key of a type: ed25519, ecdsa or rsa. */
    public String knownLine(String type) throws IOException {
        return knownAs() + " " + Files.readString(hostKey(directory, type + ".pub"));
    }

    /** Lets in whoever has the key. */
    public void authorize(Path publicKey) throws IOException {
        Files.writeString(
                directory.resolve("authorized_keys"),
                Files.readString(publicKey),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** What it said so far. */
    public String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    @Override
    public void close() throws IOException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitListening() throws IOException, InterruptedException {
        for (int polls = 0; polls < MAX_POLLS && process.isAlive(); polls++) {
            try (Socket socket = new Socket(ADDRESS, port)) {
                if (socket.getInputStream().read() == 'S') {
                    return;
                }
            } catch (IOException e) {
                Thread.sleep(20);
            }
        }
        close();
        throw new IllegalStateException("sshd does not start: " + log());
    }

    private static void configure(Path directory, int port, String... settings) throws IOException {
        List<String> lines = new ArrayList<>(List.of(settings));
        lines.addAll(List.of(
                "Port " + port,
                "ListenAddress " + ADDRESS,
                "PidFile none",
                "AuthorizedKeysFile " + directory.resolve("authorized_keys"),
                "StrictModes no",
                "UsePAM no",
                "PermitRootLogin yes",
                "PasswordAuthentication yes",
                "Subsystem sftp internal-sftp"));
        for (String type : List.of("ed25519", "ecdsa", "rsa")) {
            Path key = hostKey(directory, type);
            if (!Files.exists(key)) {
                Shell.run(
                        directory,
                        List.of("ssh-keygen", "-q", "-t", type, "-b", bits(type), "-N", "", "-f", key.toString()));
            }
            lines.add("HostKey " + key);
        }
        Files.write(directory.resolve("sshd_config"), lines);
    }

    /** The size of a test's key of this type. An RSA key of the default size takes seconds to generate. */
    public static String bits(String type) {
        return type.equals("rsa") ? "2048" : "256";
    }

    private static void addUsers(Path directory) throws IOException {
        Files.writeString(
                directory.resolve("passwd"),
                String.join(
                        "\n",
                        "root:x:0:0:root:/root:/bin/sh",
                        "sshd:x:4093:65534::/run/sshd:/usr/sbin/nologin",
                        GUEST + ":x:4094:4094::/:/bin/sh",
                        ""));
        String hash = Shell.run(directory, List.of("openssl", "passwd", "-6", GUEST_PASSWORD))
                .strip();
        Files.writeString(
                directory.resolve("shadow"),
                "root:*:19000::::::\nsshd:*:19000::::::\n%s:%s:19000::::::\n".formatted(GUEST, hash));
    }

    private static Path hostKey(Path directory, String name) {
        return directory.resolve("host_" + name);
    }
}
