package dev.quorate.testing.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshLimits;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.SshClusterHosts;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.RuntimeContract;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster {@code prod} on the test hosts, changed by typed lines.
 *
 * @param home the operator's home directory, as {@link BuiltProgram} has it
 * @param size the number of hosts that members may be on
 */
public record HostedCluster(Path home, TestHosts hosts, int size) implements AutoCloseable {

    /** What is done to the cluster. */
    @FunctionalInterface
    public interface Action {
        void run() throws Exception;
    }

    public static HostedCluster onFreshHosts(Path home, int size) {
        return new HostedCluster(home, TestHosts.fresh(size), size);
    }

    /** The section of a cluster file that installs etcd {@code version} from this machine. */
    public static String etcd(String version) {
        return "etcd: {version: %s, source: %s, programs: [etcd]}\n"
                .formatted(version, EtcdBinaries.etcd(version).getParent());
    }

    /** Builds the members etcd1 to etcd3, with {@code settings} in the cluster file. */
    public void up(String settings) throws IOException {
        StringBuilder text = new StringBuilder("name: prod\ntoken: hosted-cluster\nmembers:\n");
        for (String name : List.of("etcd1", "etcd2", "etcd3")) {
            text.append("  - {name: %s, address: %s}\n".formatted(name, hosts.address(name)));
        }
        text.append("ssh: {user: root, identity: %s, known-hosts: %s}\n".formatted(hosts.key(), hosts.knownHosts()));
        Files.createDirectories(directory());
        Files.writeString(file(), text + settings);
        run("cluster up prod --yes");
    }

    /** Lets the operator log in to the hosts as root, without a cluster file. */
    public void allowSsh() throws IOException {
        new BuiltProgram(home)
                .sshConfig("Host *\n  User root\n  IdentityFile %s\n  UserKnownHostsFile %s\n"
                        .formatted(hosts.key(), hosts.knownHosts()));
    }

    /** From now on, this machine reaches nothing but sshd on etcd1, which is the jump host for the others. */
    public void hideBehindBastion() throws IOException {
        String operator = address(1).replaceFirst("\\d+$", "1");
        hostNames().forEach(host -> hosts.run(host, "iptables", "-A", "INPUT", "-s", operator, "-j", "DROP"));
        hosts.run("etcd1", "iptables", "-I", "INPUT", "-p", "tcp", "--dport", "22", "-j", "ACCEPT");
        new BuiltProgram(home).sshConfig("Host * !%1$s\n  ProxyJump root@%1$s\n".formatted(address(1)));
    }

    public Path directory() {
        return home.resolve("quorate/clusters/prod");
    }

    Path file() {
        return directory().resolve("cluster.yaml");
    }

    public void edit(String old, String replacement) throws IOException {
        assertThat(file()).content().contains(old);
        Files.writeString(file(), Files.readString(file()).replace(old, replacement));
    }

    /** The address of the host with this number. */
    public String address(int host) {
        return hosts.address("etcd" + host);
    }

    public List<String> hostNames() {
        return hosts.names().subList(0, size);
    }

    public KnownCluster known() {
        return KnownCluster.of(ClusterFile.read(file()), new StateDirectory(home.resolve("quorate")));
    }

    /** Connections to the hosts, as the operator has them. */
    public SshHosts connect() {
        return new SshHosts(SshQuestions.nobody(), Map.of("HOME", home.toString()), SshLimits.DEFAULT);
    }

    /** Runs {@link RuntimeContract} on the last member, and waits until the cluster is healthy again. */
    public void checkRuntime(RuntimeContract.WhileStopped more) throws InterruptedException {
        try (SshHosts connections = connect()) {
            KnownCluster cluster = known();
            new RuntimeContract(cluster.layouts(new SshClusterHosts(() -> connections).open(cluster.spec())::of)
                            .getLast())
                    .check(more);
        }
        Waits.await("all members")
                .untilAsserted(() ->
                        assertThat(console().run("recover", "prod").output()).contains("prod: healthy"));
    }

    public Program console() {
        return console(home);
    }

    public static Program console(Path home) {
        return new Program(home.resolve("quorate"))
                .with("HOME", home.toString())
                .with(
                        "QUORATE_CACHE",
                        EtcdBinaries.etcd(EtcdBinaries.V3_5)
                                .resolve("../../..")
                                .normalize()
                                .toString());
    }

    /** Runs a line that must succeed. */
    public Program.Result run(String line) {
        Program.Result result = console().run(line.split(" "));
        assertThat(result.status())
                .as("%s%n%s%s", line, result.output(), String.join("\n", result.error()))
                .isZero();
        return result;
    }

    /** Runs a line that must fail, and returns its standard error. */
    public String refused(String line) {
        Program.Result result = console().run(line.split(" "));
        assertThat(result.status()).as(line).isNotZero();
        return String.join("\n", result.error());
    }

    /** Runs {@code line} while one client writes. See {@link #underLoad(String, EtcdSettings, int, Action)}. */
    public WriteLoad.Figures underLoad(String line) throws Exception {
        return underLoad(line, client(), 1, () -> run(line));
    }

    /** Checks that {@code change} loses neither an acknowledged write nor the quorum, and prints what the clients saw. */
    public WriteLoad.Figures underLoad(String title, EtcdSettings client, int clients, Action change) throws Exception {
        try (WriteLoad load = new WriteLoad(client, clients)) {
            change.run();
            WriteLoad.Figures figures = load.end();
            System.out.println(title + ": " + figures);
            assertThat(figures.lost()).as("lost writes").isZero();
            assertThat(figures.withoutQuorum()).as("states without a quorum").isEmpty();
            return figures;
        }
    }

    public void assertNoDrift() {
        run("cluster drift prod");
    }

    /** A client with the operator's certificate. */
    public EtcdSettings client() {
        Path pki = directory().resolve("pki");
        return client(pki.resolve("ca.crt"), pki.resolve("client.crt"), pki.resolve("client.key"));
    }

    /** A client that has all hosts as endpoints, so that it finds members wherever they move. */
    public EtcdSettings client(Path authority, Path certificate, Path key) {
        return new EtcdSettings(
                hostNames().stream()
                        .map(host -> new Endpoint("https://" + hosts.address(host) + ":2379"))
                        .toList(),
                new EtcdSettings.Tls(Optional.of(authority), Optional.of(certificate), Optional.of(key), false),
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
    }

    /** Stops the members, which would take processor time from other tests. */
    @Override
    public void close() {
        hostNames().forEach(host -> hosts.run(host, "sh", "-c", "systemctl stop etcd || true"));
    }
}
