package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.job.JobLocal;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * SSH hosts by their settings. A host connects on first use and keeps its connection until this is closed. Passwords and
 * passphrases are asked for once for all hosts.
 */
public final class SshHosts implements AutoCloseable {

    private final SshConnector connector;
    private final Elevator elevator;
    private final SudoPasswords passwords = new SudoPasswords();

    /** Each job has its own connections, because a host is busy while its login waits for an answer. */
    private final JobLocal<Map<SshSettings, SshHost>> hosts = new JobLocal<>(ConcurrentHashMap::new, SshHosts::close);

    /** @param environment the environment variables; {@code HOME}, {@code PATH} and {@code SSH_AUTH_SOCK} are used, and commands of the SSH configuration get all */
    public SshHosts(SshQuestions questions, Map<String, String> environment, SshLimits limits) {
        Secrets secrets = new Secrets(questions);
        connector = new SshConnector(
                new Clients(limits), new Routes(environment), new Authentication(secrets), secrets, limits);
        elevator = new Elevator(secrets, passwords);
    }

    /** The sudo passwords given with command lines. */
    public SudoPasswords sudoPasswords() {
        return passwords;
    }

    public Host host(SshSettings settings) {
        return hosts.get()
                .computeIfAbsent(
                        settings,
                        each -> new SshHost(each.name(), "SSH to " + each.destination(), () -> connect(each)));
    }

    private SshHost.Access connect(SshSettings settings) throws InterruptedException {
        LoginTransport connection = connector.connect(settings);
        Runner runner = new Runner(connection);
        SshHost.Access access = null;
        try {
            access = new SshHost.Access(runner, elevator.elevation(runner, connection.end(), settings.sudo()));
            return access;
        } finally {
            if (access == null) {
                runner.close();
            }
        }
    }

    /** Opens a TCP connection from the host to {@code address}. */
    public ForwardedConnection forward(SshSettings settings, String address, int port)
            throws IOException, InterruptedException {
        return ((SshHost) host(settings)).forward(address, port);
    }

    /** Whether a key of the host is on record. Does not connect to it. */
    public boolean knows(SshSettings settings) throws InterruptedException {
        return connector.knows(settings);
    }

    /** The key a host currently presents. Does not log in to the host. */
    public SeenHostKey hostKey(SshSettings settings) throws InterruptedException {
        return connector.probe(settings);
    }

    /**
     * Whether a host accepts a key. The server itself is asked, so everything it checks counts, such as the permissions of
     * the home directory.
     *
     * @param publicKey as in {@code authorized_keys}
     */
    public boolean letsIn(SshSettings settings, String publicKey) throws InterruptedException {
        return connector.letsIn(settings, publicKey);
    }

    @Override
    public void close() {
        close(hosts.get());
    }

    private static void close(Map<SshSettings, SshHost> hosts) {
        hosts.values().forEach(SshHost::close);
        hosts.clear();
    }
}
