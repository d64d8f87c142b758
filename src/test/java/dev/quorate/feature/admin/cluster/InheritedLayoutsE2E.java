package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.OpenSsl;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.etcd.SteadyWriter;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Clusters that other tools built go through adoption, maintenance and repairs while a client writes. No acknowledged write is
 * lost, and {@code /etc} changes only where it must.
 *
 * <p>The layouts are our own scripts, not the tools themselves. They follow kubespray (with {@code etcd-events}), Autobase,
 * Pigsty (with authentication), Debian's package and a wrapper script. {@code scripts/test --hosts} runs the first, and
 * {@code scripts/test --long adoption} the others.
 */
@Tag("hosts")
@Timeout(900)
class InheritedLayoutsE2E {
    private static final String PASSWORD = "root-secret";
    private static final String OWN_PROGRAMS = "/opt/etcd-main";

    @TempDir
    private Path home;

    private final Map<String, EtcSnapshot> original = new TreeMap<>();
    private final List<String> login = new ArrayList<>();
    private InheritedLayout layout;
    private TestHosts hosts;
    private BuiltProgram quorate;
    private Path made;
    private EtcdSettings client;

    @AfterEach
    void stopMembers() {
        if (hosts != null) {
            hosts.names().forEach(host -> hosts.run(host, "sh", "-c", "systemctl stop 'etcd*' store || true"));
        }
    }

    @Test
    void kubesprayKeepsItsWritesAndItsFiles() throws Exception {
        keepsItsWritesAndItsFiles(InheritedLayout.KUBESPRAY);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "KUBESPRAY")
    void keepsItsWritesAndItsFiles(InheritedLayout chosen) throws Exception {
        build(chosen);
        List<String> events = eventsProcesses();

        try (SteadyWriter writer = new SteadyWriter(client, "written/", Duration.ofMillis(100))) {
            adopt();
            renew();
            change("cluster restart --soak 0s");
            loseData("etcd3");
            change("member replace " + layout.thirdMember);
            upgrade();
            recoverFromLostQuorum();

            List<String> acknowledged = writer.end();
            assertThat(acknowledged).hasSizeGreaterThan(100);
            assertThat(IndependentClient.missing(client, acknowledged)).isEmpty();
        }

        assertThat(eventsProcesses()).isEqualTo(events);
        for (String host : hosts.names()) {
            assertThat(changes(host))
                    .as("/etc of " + host)
                    .filteredOn(change -> !isIntended(host, change))
                    .isEmpty();
            removeQuorateFiles(host);
        }
        assertThat(etcdctl("put", "after", "removal")).contains("OK");
    }

    /** Runs the manual's commands. They leave only the copies of changed files, and do not restart the member. */
    private void removeQuorateFiles(String host) throws IOException {
        String manual = Files.readString(Path.of("docs/hosts.md"));
        String section = manual.substring(manual.indexOf("### Remove Quorate's files"));
        String commands = section.split("```(sh)?")[1].replace("etcd.service", layout.unit + ".service");
        String process = hosts.run(host, "systemctl", "show", "-p", "MainPID", layout.unit);

        hosts.run(host, "sh", "-ec", commands);

        assertThat(hosts.run(host, "systemctl", "show", "-p", "MainPID", layout.unit))
                .isEqualTo(process);
        assertThat(hosts.run(
                                host,
                                "sh",
                                "-c",
                                "find /etc /opt /run /srv /tmp /usr/local /usr/bin /var -name '*quorate*' -prune")
                        .lines())
                .isNotEmpty()
                .allMatch(path -> path.contains(".before-quorate-"));
    }

    private void adopt() throws Exception {
        String user = layout == InheritedLayout.AUTOBASE ? "ops" : "deploy";
        String adopted = run("cluster adopt prod --copy-certificate --ssh-user %s --hosts %s"
                        .formatted(user, hosts.address("etcd2")))
                .error();

        assertThat(adopted).doesNotContain("managed: false");
        assertNoDrift();
        for (String host : hosts.names()) {
            assertThat(changes(host)).isEmpty();
        }
    }

    private void renew() throws Exception {
        assertThat(refused("pki renew --all --install --yes"))
                .contains("pki import")
                .doesNotContain("pki init");
        BuiltProgram.Result imported = quorate.run("pki", "import", made + "/ca.crt", made + "/ca.key");
        assertThat(imported.status()).as(imported.error()).isZero();

        change("pki renew --all --install");

        for (String host : hosts.names()) {
            String node = host.replace("etcd", "node");
            String before = OpenSsl.output("x509", "-noout", "-serial", "-in", made.resolve(node + ".crt"));
            String served = Shell.run(
                    made,
                    List.of(
                            "sh",
                            "-c",
                            "openssl s_client -connect $0:2379 -cert admin.crt -key admin.key 2>/dev/null | openssl x509 -noout -serial -subject",
                            hosts.address(host)));
            assertThat(served).contains("etcd-member-" + node).doesNotContain(before);
        }
    }

    private void upgrade() throws Exception {
        String upgrade = "cluster upgrade %s --soak 0s".formatted(EtcdBinaries.V3_6);
        if (layout == InheritedLayout.KUBESPRAY) {
            assertThat(refused(upgrade + " --yes")).contains("is also used by etcd-events.service");
            Path file = home.resolve("quorate/clusters/prod/cluster.yaml");
            Files.writeString(
                    file, Files.readString(file).replace("\netcd:\n", "\netcd:\n  directory: " + OWN_PROGRAMS + "\n"));
        }

        change(upgrade);

        assertThat(etcdctl("endpoint", "status").lines()).hasSize(3).allMatch(line -> line.contains(EtcdBinaries.V3_6));
    }

    /** The write between the two losses needs the survivor, which therefore has every earlier write too. */
    private void recoverFromLostQuorum() throws Exception {
        loseData("etcd2");
        try (IndependentClient between = new IndependentClient(client)) {
            Waits.await("a write").ignoreExceptions().until(() -> between.put("between", "losses") != null);
            if (layout != InheritedLayout.KUBESPRAY) {
                between.enlargeDatabase();
            }
        }
        loseData("etcd3");

        String diagnosis = attempt("recover").output();
        assertThat(diagnosis).contains("quorum lost", "recover force-new-cluster");
        change("recover force-new-cluster");

        assertThat(etcdctl("member", "list").lines())
                .hasSize(3)
                .allMatch(line -> line.contains("started") && line.endsWith("false"));
        assertThat(etcdctl("put", "after", "recovery")).contains("OK");
    }

    /** Only the host's own certificates, the initial cluster, options that 3.6 renamed or removed, and the guard of the data. */
    private boolean isIntended(String host, String change) {
        String node = host.replace("etcd", "node");
        return Stream.of(
                        ".*/(member-%1$s(-key)?\\.pem|(%1$s|server|peer)\\.(crt|key)): replaced".formatted(node),
                        ".*(/etcd\\.env|/etcd\\.conf|/default/etcd|/site\\.sh): [-+](export )?(ETCD_INITIAL_CLUSTER(_STATE|_TOKEN)?=|initial-cluster(-state|-token)?:).*",
                        "/etc/etcd\\.env: -ETCD_(PROXY|ENABLE_V2|EXPERIMENTAL_\\w+)=.*",
                        "/etc/etcd\\.env: \\+ETCD_(FEATURE_GATES=InitialCorruptCheck=true|WATCH_PROGRESS_NOTIFY_INTERVAL=5s)",
                        "/etc/systemd/system/etcd\\.service: (-ExecStart=/usr/local/bin|\\+ExecStart=%s)/etcd"
                                .formatted(OWN_PROGRAMS),
                        "/etc/systemd/system/%s\\.service\\.d(/quorate-data\\.conf)?: created".formatted(layout.unit))
                .anyMatch(change::matches);
    }

    private List<String> changes(String host) throws IOException {
        return EtcSnapshot.of(hosts, host).changesSince(original.get(host));
    }

    /** The process of the second cluster on each host, and the program that it would start next. */
    private List<String> eventsProcesses() {
        if (layout != InheritedLayout.KUBESPRAY) {
            return List.of();
        }
        String probe =
                "systemctl start etcd-events; systemctl show -p MainPID etcd-events; /usr/local/bin/etcd --version";
        return hosts.names().stream()
                .map(host -> hosts.run(host, "sh", "-ec", probe))
                .toList();
    }

    private void loseData(String host) {
        hosts.run(host, "sh", "-ec", "systemctl stop %s; rm -r %s/member".formatted(layout.unit, layout.dataDirectory));
    }

    private void build(InheritedLayout chosen) throws IOException {
        layout = chosen;
        hosts = TestHosts.fresh(3);
        made = Files.createDirectory(home.resolve("made"));
        layout.build(hosts, made);
        client = new HostedCluster(home, hosts, 3)
                .client(made.resolve("ca.crt"), made.resolve("admin.crt"), made.resolve("admin.key"));
        if (layout == InheritedLayout.PIGSTY) {
            etcdctl("user", "add", "root:" + PASSWORD);
            etcdctl("auth", "enable");
            client = client.withCredentials(new EtcdSettings.Credentials("root", PASSWORD));
            login.add("--user=root:" + PASSWORD);
        }
        for (String host : hosts.names()) {
            original.put(host, EtcSnapshot.of(hosts, host));
        }
        prepareOperator();
    }

    private void prepareOperator() throws IOException {
        StringBuilder names = new StringBuilder("127.0.0.1 localhost\n");
        StringBuilder ssh = new StringBuilder();
        for (String host : hosts.names()) {
            names.append("%s %s.quorate.test\n".formatted(hosts.address(host), host));
            ssh.append("Host %s.quorate.test\n  HostName %s\n".formatted(host, hosts.address(host)));
        }
        quorate = new BuiltProgram(home);
        quorate.hosts(names.toString());
        quorate.sshConfig(ssh
                + "Host *\n  IdentityFile %s\n  UserKnownHostsFile %s\n".formatted(hosts.key(), hosts.knownHosts()));
        Files.writeString(home.resolve("sudo"), TestHosts.password("ops"));
    }

    private void change(String line) throws Exception {
        run(line + " --yes");
        assertNoDrift();
    }

    private void assertNoDrift() throws Exception {
        assertThat(run("cluster drift").output()).isEqualTo("no differences\n");
    }

    private BuiltProgram.Result run(String line) throws Exception {
        BuiltProgram.Result result = attempt(line);
        assertThat(result.status())
                .as("%s%n%s%s", line, result.output(), result.error())
                .isZero();
        return result;
    }

    private String refused(String line) throws Exception {
        BuiltProgram.Result result = attempt(line);
        assertThat(result.status()).as(line).isNotZero();
        return result.output() + result.error();
    }

    private BuiltProgram.Result attempt(String line) throws Exception {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.addAll(login);
        if (layout == InheritedLayout.AUTOBASE) {
            words.add("--sudo-password-file=" + home.resolve("sudo"));
        }
        Path cache = EtcdBinaries.etcd(EtcdBinaries.V3_6).resolve("../../..").normalize();
        return quorate.script("exec \"$QUORATE\" \"$@\"", Map.of("QUORATE_CACHE", cache.toString()), words);
    }

    private String etcdctl(String... words) {
        List<String> command = new ArrayList<>(List.of(
                EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString(),
                hosts.names().stream()
                        .map(host -> "https://" + hosts.address(host) + ":2379")
                        .collect(Collectors.joining(",", "--endpoints=", "")),
                "--command-timeout=30s",
                "--cacert=ca.crt",
                "--cert=admin.crt",
                "--key=admin.key"));
        command.addAll(login);
        command.addAll(List.of(words));
        return Shell.run(made, command);
    }
}
