package dev.quorate.feature.rescue.mistakes;

import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.MadeCertificate;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Members under systemd that are made and asked without Quorate. Host 2 has the member {@code node2}. */
final class HandMadeCluster {

    static final String DATA = "/var/lib/etcd";
    static final String PASSWORD = "sesame-of-root";

    /** After a snapshot, etcd keeps 5,000 entries of its log. */
    private static final int LONG_LOG = 5_100;

    private static final Duration SINCE = Duration.ofDays(-1);

    /** Late enough that nothing warns of it. */
    private static final Duration UNTIL = Duration.ofDays(700);

    private static final String UNIT = """
            [Unit]
            Description=etcd
            After=network.target

            [Service]
            Type=notify
            User=etcd
            EnvironmentFile=/etc/etcd/etcd.env
            ExecStart=/usr/local/bin/etcd
            Restart=on-failure
            RestartSec=5

            [Install]
            WantedBy=multi-user.target
            """;

    private final TestHosts hosts;
    private final Story.Cluster kind;
    private final MadeCertificate authority =
            MadeCertificate.named("etcd-ca").valid(SINCE, UNTIL).authority().make();
    private final Path client;
    private final List<String> keys = new ArrayList<>();
    private boolean login;

    /** @param client a directory for the files of etcdctl */
    HandMadeCluster(TestHosts hosts, Story.Cluster kind, Path client) {
        this.hosts = hosts;
        this.kind = kind;
        this.client = client;
        certify(MadeCertificate.named("judge"), client);
        authority.writeKey(authorityKey());
    }

    Path authorityFile() {
        return client.resolve("ca.pem");
    }

    /** The operator has it, but no host does. */
    Path authorityKey() {
        return client.resolve("ca-key.pem");
    }

    String address(int host) {
        return hosts.address("etcd" + host);
    }

    String url(int host, int port) {
        return "%s://%s:%d".formatted(kind.tls() ? "https" : "http", address(host), port);
    }

    /** The file on the host, as this machine sees it. */
    Path file(int host, String path) {
        return hosts.disk("etcd" + host).resolve(path.substring(1));
    }

    String shell(int host, String script) {
        return hosts.run("etcd" + host, "sh", "-ec", script);
    }

    void reset(int host) {
        hosts.reset("etcd" + host);
    }

    void install(int host) throws IOException {
        for (Path program : List.of(EtcdBinaries.etcd(kind.version()), EtcdBinaries.etcdctl(kind.version()))) {
            Files.copy(program, file(host, "/usr/local/bin/" + program.getFileName()));
        }
        Files.writeString(file(host, "/etc/systemd/system/etcd.service"), UNIT);
        Path directory = Files.createDirectories(file(host, "/etc/etcd"));
        if (kind.tls()) {
            certify(MadeCertificate.named("node" + host).ip(address(host)).ip("127.0.0.1"), directory);
        }
        shell(
                host,
                "useradd -r etcd; install -d -o etcd -g etcd -m 700 " + DATA + "; chmod 755 /usr/local/bin/etcd*;"
                        + " find /etc/etcd -name key.pem -exec chown etcd {} + -exec chmod 600 {} +; systemctl enable -q etcd");
    }

    private void certify(MadeCertificate.Builder subject, Path directory) {
        MadeCertificate made = subject.valid(SINCE, UNTIL).by(authority).make();
        authority.write(directory.resolve("ca.pem"));
        made.write(directory.resolve("cert.pem"));
        made.writeKey(directory.resolve("key.pem"));
    }

    /** The right settings of a member of a cluster on the first {@code size} hosts. */
    Map<String, String> settings(int host, int size, String state) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("name", "node" + host);
        settings.put("data-dir", DATA);
        settings.put("listen-peer-urls", url(host, 2380));
        settings.put("initial-advertise-peer-urls", url(host, 2380));
        settings.put("listen-client-urls", url(host, 2379));
        settings.put("advertise-client-urls", url(host, 2379));
        settings.put(
                "initial-cluster",
                IntStream.rangeClosed(1, size).mapToObj(this::entry).collect(Collectors.joining(",")));
        settings.put("initial-cluster-state", state);
        settings.put("initial-cluster-token", "shop");
        if (kind.longLog()) {
            settings.put("snapshot-count", Integer.toString(LONG_LOG));
        }
        for (String prefix : kind.tls() ? List.of("", "peer-") : List.<String>of()) {
            settings.put(prefix + "cert-file", "/etc/etcd/cert.pem");
            settings.put(prefix + "key-file", "/etc/etcd/key.pem");
            settings.put(prefix + "trusted-ca-file", "/etc/etcd/ca.pem");
            settings.put(prefix + "client-cert-auth", "true");
        }
        return settings;
    }

    String entry(int host) {
        return "node" + host + "=" + url(host, 2380);
    }

    void configure(int host, Map<String, String> settings) throws IOException {
        List<String> lines = new ArrayList<>();
        settings.forEach((name, value) ->
                lines.add("ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_') + "=" + value));
        Files.write(file(host, "/etc/etcd/etcd.env"), lines);
    }

    void start(int host) {
        shell(host, "systemctl start --no-block etcd");
    }

    void stop(int host) {
        shell(host, "systemctl stop etcd");
    }

    /** What etcdctl prints, if it succeeds through the address at which clients expect the member. */
    Optional<String> etcdctl(int host, String... words) {
        List<String> command = new ArrayList<>(
                List.of("env", "-i", EtcdBinaries.etcdctl(kind.version()).toString()));
        command.addAll(List.of("--endpoints=" + url(host, 2379), "--dial-timeout=3s", "--command-timeout=3s"));
        if (kind.tls()) {
            command.addAll(List.of("--cacert=ca.pem", "--cert=cert.pem", "--key=key.pem"));
        }
        if (login) {
            command.add("--user=root:" + PASSWORD);
        }
        command.addAll(List.of(words));
        try {
            return Optional.of(Shell.run(client, command));
        } catch (IllegalStateException failed) {
            return Optional.empty();
        }
    }

    void insist(int host, String... words) {
        Waits.await("etcdctl " + String.join(" ", words) + " on node" + host)
                .until(() -> etcdctl(host, words).isPresent());
    }

    /** Writes keys that must survive. */
    void fill(String prefix) {
        for (int number = 0; number < 3; number++) {
            String key = "/shop/" + prefix + number;
            insist(1, "put", key, valueOf(key));
            keys.add(key);
        }
    }

    private static String valueOf(String key) {
        return "value-of-" + key;
    }

    void lengthenLog() {
        shell(
                1,
                "cd /etc/etcd; curl -sfZ --parallel-max 16 -o /dev/null %s -d '{\"key\":\"dGljaw==\"}' '%s/v3/kv/put?[0-%d]'"
                        .formatted(
                                kind.tls() ? "--cacert ca.pem --cert cert.pem --key key.pem" : "",
                                url(1, 2379),
                                LONG_LOG));
        Waits.await("a snapshot")
                .until(() -> shell(1, "ls " + DATA + "/member/snap").contains(".snap"));
    }

    void requireLogin() {
        insist(1, "user", "add", "root:" + PASSWORD);
        insist(1, "user", "grant-role", "root", "root");
        insist(1, "auth", "enable");
        login = true;
    }

    /** Whether the member has every key with its value; empty if it does not say. */
    Optional<Boolean> servesKeys(int host) {
        return etcdctl(host, "get", "/shop/", "--prefix", "--consistency=s")
                .map(found -> keys.stream().allMatch(key -> found.contains(key + "\n" + valueOf(key) + "\n")));
    }

    /** Data that has been moved aside does not count. */
    boolean holdsKeys(int host) {
        return keys.isEmpty()
                || servesKeys(host)
                        .orElseGet(() -> !shell(
                                        host,
                                        "grep -rlsF %s %s/member || true".formatted(valueOf(keys.getLast()), DATA))
                                .isBlank());
    }
}
