package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.model.spec.file.Example;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.PackageArchive;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The five examples, from bare hosts to a verified cluster, and down again. Each is run from an unpacked package, with only its
 * addresses changed. {@code verify.sh} then checks each host with openssl, systemctl, ss, curl and etcdctl, and {@code operator.sh}
 * checks this machine. One host is checked again after it has lost its power.
 */
@Tag("hosts")
class TutorialsE2E {

    private static final Path CHECKS = Path.of("src/test/resources/dev/quorate/manual/tutorials");
    private static final Pattern MEMBER_NAME = Pattern.compile("(?m)^ +- name: (\\S+)$");

    /** Configured by an environment file and flags; a member that joins must be told in each form, as is shown of 001 too. */
    private static final Set<String> NOT_YAML = Set.of("000", "004");

    /** The number of a host that no member is on, in the tutorials that need one. */
    private static final int SPARE = 4;

    @TempDir
    private static Path installed;

    @TempDir
    private Path home;

    private TestHosts hosts;
    private BuiltProgram quorate;

    @BeforeAll
    static void install() {
        String script = Path.of("scripts/package").toAbsolutePath().toString();
        Shell.run(installed, List.of(script, "--no-build", "--output", ".", "portable"));
        Shell.run(installed, List.of("sh", "-c", "tar -xf *.tar.gz --strip-components=1"));
    }

    /** The one that also restores a snapshot, and has a member leave and come back. */
    @Test
    void tutorial004() throws Exception {
        isDoneVerifiedDoneAgainAndUndone("004");
    }

    @Tag("long")
    @Test
    void tutorial000() throws Exception {
        isDoneVerifiedDoneAgainAndUndone("000");
    }

    @Tag("long")
    @Test
    void tutorial001() throws Exception {
        isDoneVerifiedDoneAgainAndUndone("001");
    }

    @Tag("long")
    @Test
    void tutorial002() throws Exception {
        isDoneVerifiedDoneAgainAndUndone("002");
    }

    @Tag("long")
    @Test
    void tutorial003() throws Exception {
        isDoneVerifiedDoneAgainAndUndone("003");
    }

    private void isDoneVerifiedDoneAgainAndUndone(String tutorial) throws Exception {
        Path example = installed.resolve("share/quorate/examples/"
                + Example.valueOf("EXAMPLE_" + tutorial).label());
        Files.copy(example.resolve("tutorial.quorate"), home.resolve("tutorial.quorate"));
        String text = Files.readString(example.resolve("cluster.yaml"));
        hosts = TestHosts.fresh(
                (int) Math.max(SPARE, MEMBER_NAME.matcher(text).results().count()));
        quorate = new BuiltProgram(home);
        Files.createSymbolicLink(
                Files.createDirectories(home.resolve(".cache/quorate")).resolve("etcd"),
                EtcdBinaries.etcd(EtcdBinaries.V3_7).getParent().getParent());
        Map<String, String> places = places(text);
        Path file = Files.writeString(home.resolve("cluster.yaml"), adapted(text, places));
        knowNames(text, places);
        prepare(tutorial);

        if (tutorial.equals("002")) {
            isRefusedWithAMissingUser(file);
        }
        BuiltProgram.Result done = runScript();
        assertThat(done.status()).as(done.error()).isZero();
        verify(tutorial, List.copyOf(places.values()), places.size());
        verifyHere(tutorial, file, List.copyOf(places.values()));
        hosts.powerOff("etcd1");
        hosts.powerOn("etcd1");
        awaitStarted();
        knowNames(text, places);
        verify(tutorial, List.copyOf(places.values()), 1);

        if (tutorial.equals("004")) { // it was restored by hand, which has changed its ID
            assertThat(quorate.run("cluster", "up", "--file", file.toString(), "--yes", "--debug")
                            .error())
                    .contains("record cluster ID on etcd-004: done")
                    .containsOnlyOnce(": done (");
        }
        BuiltProgram.Result again = quorate.run("cluster", "up", "--file", file.toString(), "--yes");
        assertThat(again.error()).contains("cluster up: already up to date");

        if (tutorial.equals("003")) {
            oneLeaves(file);
        }
        if (tutorial.equals("004")) {
            restore(file);
        }
        if (NOT_YAML.contains(tutorial)) {
            takeOffAndBringBack(file, List.copyOf(places.keySet()));
        }

        BuiltProgram.Result down = quorate.run("cluster", "down", "--file", file.toString(), "--yes");
        assertThat(down.status()).as(down.error()).isZero();
        assertThat(hosts.run(
                        "etcd1",
                        "sh",
                        "-c",
                        "pgrep -x etcd; ls -d /etc/etcd/pki 2>/dev/null; getent group etcdctl; true"))
                .isBlank();
    }

    /** Without {@code QUORATE_CLASSES}, the package would build a class cache in the background. */
    private BuiltProgram.Result runScript() throws Exception {
        return quorate.script(
                "cd && \"$1\" run tutorial.quorate --set file=cluster.yaml",
                Map.of("JAVA_HOME", System.getProperty("java.home"), "QUORATE_CLASSES", "-Xshare:auto"),
                List.of(installed.resolve("bin/quorate").toString()));
    }

    private void isRefusedWithAMissingUser(Path file) throws Exception {
        String text = Files.readString(file);
        Files.writeString(file, text.replace("# users:", "users:"));

        assertThat(runScript().error()).contains("user vagrant does not exist");

        assertThat(hosts.run("etcd1", "sh", "-c", "getent passwd etcd; find /usr/local/sbin -name 'etcd*'"))
                .isBlank();
        Files.writeString(file, text);
    }

    private void restore(Path file) throws Exception {
        BuiltProgram.Result restored = quorate.run("-c", """
                put state saved
                snapshot save %1$s
                put state later
                recover restore %1$s --file %2$s --yes
                get state
                """.formatted(home.resolve("004.db"), file));

        assertThat(restored.output()).as(restored.error()).endsWith("state\nsaved\n");
    }

    /** A member leaves, its host is provisioned again, and it joins the others in whatever form it is configured. */
    private void takeOffAndBringBack(Path file, List<String> members) throws Exception {
        BuiltProgram.Result off =
                quorate.run("cluster", "down", "--file", file.toString(), "--member", members.getLast(), "--yes");
        assertThat(off.status()).as(off.error()).isZero();
        String host = "etcd" + members.size();
        assertThat(hosts.run(host, "sh", "-c", "pgrep -x etcd; find / -xdev -path '*.parked-*/member/wal'"))
                .contains("/member/wal");

        BuiltProgram.Result back = quorate.run("cluster", "up", "--file", file.toString(), "--yes");

        assertThat(back.error())
                .contains(
                        "Add " + members.getLast() + " to the cluster",
                        "Promote " + members.getLast() + " to a voting member")
                .doesNotContain("] Restart ");
        assertThat(back.output())
                .as(back.error())
                .contains("quorum: %1$d of %1$d voting members are healthy".formatted(members.size()));
        BuiltProgram.Result again = quorate.run("cluster", "up", "--file", file.toString(), "--yes");
        assertThat(again.error()).contains("cluster up: already up to date");
    }

    /** Where each address of the tutorial is among the test hosts. */
    private Map<String, String> places(String text) {
        Map<String, String> places = new TreeMap<>();
        List<String> members = MEMBER_NAME
                .matcher(text)
                .results()
                .map(result -> result.group(1))
                .toList();
        for (int index = 0; index < members.size(); index++) {
            places.put(members.get(index), hosts.address("etcd" + (index + 1)));
        }
        return places;
    }

    /** The tutorial's cluster file with addresses of the test hosts. */
    private static String adapted(String text, Map<String, String> places) {
        String adapted = text;
        for (Map.Entry<String, String> place : places.entrySet()) {
            adapted = adaptedFor(adapted, place.getKey(), place.getValue());
        }
        return adapted;
    }

    private static String adaptedFor(String text, String member, String address) {
        int start = text.indexOf("- name: " + member + "\n");
        int next = text.indexOf("\n  - name: ", start + 1);
        int end = next < 0 ? text.indexOf("\n\n", start) : next;
        String block = text.substring(start, end)
                .replaceAll("address: [0-9.]+", "address: " + address)
                .replaceAll("host: [0-9.]+", "host: " + address)
                .replaceAll("public: \\[[0-9.]+]", "public: [" + address + "]");
        return text.substring(0, start) + block + text.substring(end);
    }

    /** Every host, and the operator, knows the names of the tutorial. */
    private void knowNames(String text, Map<String, String> places) throws IOException {
        StringBuilder ssh = new StringBuilder();
        StringBuilder addresses = new StringBuilder("127.0.0.1 localhost\n");
        for (Map.Entry<String, String> place : places.entrySet()) {
            String member = place.getKey();
            addresses
                    .append(place.getValue())
                    .append(' ')
                    .append(String.join(" ", namesOf(text, member)))
                    .append('\n');
            ssh.append("Host %s%n    HostName %s%n".formatted(member, place.getValue()));
        }
        ssh.append("Host *%n    User root%n    IdentityFile %s%n    UserKnownHostsFile %s%n"
                .formatted(hosts.key(), hosts.knownHosts()));
        quorate.sshConfig(ssh.toString());
        quorate.hosts(addresses.toString());
        for (int index = 1; index <= places.size(); index++) {
            Files.writeString(hosts.disk("etcd" + index).resolve("etc/hosts"), addresses.toString());
        }
    }

    private static List<String> namesOf(String text, String member) {
        List<String> names = new ArrayList<>(List.of(member));
        Pattern own = Pattern.compile("- name: " + Pattern.quote(member) + "\n(?:    .*\n)*?    names: \\[([^]]*)]");
        own.matcher(text)
                .results()
                .findFirst()
                .ifPresent(result -> names.addAll(List.of(result.group(1).split(",\\s*"))));
        return names;
    }

    /** Tutorial 000 finds etcd installed on its first host, where the package has started a member of its own. */
    private void prepare(String tutorial) throws IOException {
        if (!tutorial.equals("000")) {
            return;
        }
        Path binaries = EtcdBinaries.etcd(EtcdBinaries.V3_5_OLD).getParent();
        for (String host : List.of("etcd1", "etcd2", "etcd3", "etcd4")) {
            PackageArchive.on(hosts, host, binaries, "3.5.16");
        }
        hosts.run(
                "etcd1", "sh", "-c", "apt-get -qq update && apt-get -qq -y install etcd-server etcd-client >/dev/null");
        assertThat(hosts.run("etcd1", "systemctl", "is-active", "etcd")).contains("active");
    }

    private void verify(String tutorial, List<String> addresses, int count) throws IOException {
        String script = Files.readString(CHECKS.resolve("verify-lib.sh"))
                + Files.readString(CHECKS.resolve(tutorial).resolve("verify.sh"))
                + "finish\n";
        for (int number = 1; number <= count; number++) {
            List<String> words = new ArrayList<>(List.of("bash", "-c", script, "verify", Integer.toString(number)));
            words.addAll(addresses);
            String said = hosts.run("etcd" + number, words.toArray(String[]::new));
            assertThat(said.strip())
                    .as("tutorial " + tutorial + " on etcd" + number)
                    .isEqualTo("verified");
        }
    }

    /** As the tutorial's last recipe intends, but the member is removed first and its data moved aside. */
    private void oneLeaves(Path file) throws Exception {
        BuiltProgram.Result left =
                quorate.run("cluster", "down", "--file", file.toString(), "--member", "k8s0etcd6", "--yes");
        assertThat(left.status()).as(left.error()).isZero();

        assertThat(quorate.run("member", "list").output().lines()).hasSize(5).noneMatch(line -> line.contains("etcd6"));
        assertThat(hosts.run(
                        "etcd6",
                        "sh",
                        "-c",
                        "pgrep -x etcd; getent passwd etcd; ls -d /etc/etcd /usr/local/bin/etcd* /lib/systemd/system/etcd.service"
                                + " /var/lib/etcd 2>/dev/null; ls -d /var/lib/etcd.parked-*/member | wc -l"))
                .isEqualTo("1\n");
    }

    /** What the operator's machine has of it, and what the console says of it. A host that no member is on is its {@code SPARE}. */
    private void verifyHere(String tutorial, Path file, List<String> addresses) throws Exception {
        String script = Files.readString(CHECKS.resolve("verify-lib.sh"))
                + Files.readString(CHECKS.resolve(tutorial).resolve("operator.sh"))
                + "finish\n";
        Path own = home.resolve("quorate");
        Path programs = EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent();
        Map<String, String> variables = Map.of(
                "FILE", file.toString(),
                "PKI", own.resolve("clusters/etcd-" + tutorial + "/pki").toString(),
                "AUDIT", own.resolve("audit.jsonl").toString(),
                "NAMES", home.resolve("hosts").toString(),
                "SPARE", hosts.address("etcd" + SPARE),
                "PATH", programs + ":" + System.getenv("PATH"));

        BuiltProgram.Result result = quorate.script(script, variables, addresses);

        assertThat(result.output().strip())
                .as("tutorial " + tutorial + ": " + result.error())
                .isEqualTo("verified");
    }

    /** A member comes back by itself after its host lost its power. */
    private void awaitStarted() {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(hosts.run("etcd1", "sh", "-c", "systemctl is-active etcd etcd3 || true")
                                .lines())
                        .contains("active"));
    }
}
