package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobLocal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * SSH hosts by their settings. A host connects on first use and keeps its connection until this is closed. Passwords and
 * passphrases are asked for once for all hosts.
 */
public final class SshHosts implements AutoCloseable {

    private final SshConnector connector;
    private final Elevator elevator;
    private final JobLocal<SharedLogins> logins = new JobLocal<>(SharedLogins::new, SharedLogins::close);
    private final SudoPasswords passwords = new SudoPasswords();

    /** Each job has its own connections, because a host is busy while its login waits for an answer. */
    private final JobLocal<Map<SshSettings, Entry>> hosts = new JobLocal<>(ConcurrentHashMap::new, SshHosts::close);

    /** @param environment the environment variables; {@code HOME}, {@code PATH} and {@code SSH_AUTH_SOCK} are used, and commands of the SSH configuration get all */
    public SshHosts(SshQuestions questions, Map<String, String> environment, SshLimits limits) {
        Secrets secrets = new Secrets(questions);
        connector = new SshConnector(new Clients(limits), new Routes(environment), logins, secrets, limits);
        elevator = new Elevator(secrets, passwords);
    }

    /** The sudo passwords given with command lines. */
    public SudoPasswords sudoPasswords() {
        return passwords;
    }

    public Host host(SshSettings settings) {
        Entry entry = entry(settings);
        return entry.names()
                .computeIfAbsent(
                        settings.name(),
                        name -> new SshHost(
                                name,
                                "SSH to " + settings.destination(),
                                entry.access(),
                                () -> elevate(entry.login().open(settings), settings, entry.ports()),
                                true));
    }

    public HostPorts ports(SshSettings settings) {
        return entry(settings).ports();
    }

    /** A host is known by its address until its member is found, and that needs no other login. */
    private Entry entry(SshSettings settings) {
        return hosts.get().computeIfAbsent(settings.named(settings.destination()), _ -> {
            var login = new HostLogin(connector);
            return new Entry(
                    login, new HostAccess(), new SshPorts(login, settings, connector), new ConcurrentHashMap<>());
        });
    }

    private HostAccess.Open elevate(HostLogin.Open login, SshSettings settings, SshPorts ports)
            throws InterruptedException {
        try {
            return new HostAccess.Open(
                    login.runner(), elevator.elevation(login.runner(), login.end(), settings.sudo()));
        } catch (OperatorException e) {
            // A new login would see a group that the user has been added to for sudo, but must not cut a tunnel.
            if (!ports.areInUse()) {
                login.runner().close();
            }
            throw e;
        }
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
        logins.get().close();
    }

    private static void close(Map<SshSettings, Entry> hosts) {
        hosts.values().forEach(Entry::close);
        hosts.clear();
    }

    private record Entry(HostLogin login, HostAccess access, SshPorts ports, Map<String, Host> names) {
        void close() {
            ports.close();
            access.close();
            login.close();
        }
    }
}
