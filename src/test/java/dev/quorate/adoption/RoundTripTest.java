package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.change.runtime.systemd.WriteUnit;
import dev.quorate.change.step.member.AdoptedFileGuard;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.CertificateFile;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.PortSettings;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.etcd.MadeCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster file that adoption writes reproduces every host, and a file that does not is detected. */
class RoundTripTest {
    private static final Path VARIABLES = Path.of("/etc/etcd.env");
    private static final Path WRAPPER = Path.of("/usr/local/bin/start-store");
    private static final String PROCESSES = "sh -c 'for process in";
    private static final String WORKING_DIRECTORY = "sh -c 'shown=$(systemctl show -p LoadState,WorkingDirectory";
    private static final MadeCertificate AUTHORITY =
            MadeCertificate.named("etcd-ca").authority().make();

    @TempDir
    private Path directory;

    private final Map<String, FakeHost> hosts = new LinkedHashMap<>();

    @Test
    void keepsCertificateFilesAndSubjectsThatAreNamedAfterTheHosts() throws Exception {
        host(1, "member-node1", "");
        host(2, "member-node2", "");

        Adoption adoption = adopt();

        ClusterSpec spec = written(adoption);
        assertThat(adoption.remarks()).contains("members with their own settings in the cluster file: etcd1, etcd2");
        for (int number : List.of(1, 2)) {
            NodeLayout layout = layout(spec, number);
            assertThat(layout.node().settings().get(Setting.PEER_CERT_FILE))
                    .contains("/ssl/member-node" + number + ".pem");
            assertThat(new ClusterCertificates(spec).filesFor(layout.member()))
                    .extracting(CertificateFile::target)
                    .contains(Path.of("/ssl/member-node" + number + "-key.pem"))
                    .doesNotContain(Path.of("/ssl/member-node" + (3 - number) + "-key.pem"));
            assertThat(MemberDifferences.request(spec, layout.member(), PortSettings.CLIENTS)
                            .orElseThrow()
                            .subject())
                    .hasToString("CN=node" + number);
            assertThat(layout.member().overrides().managed()).isTrue();
        }
    }

    @Test
    void givesAnOptionOnlyToTheMemberThatHasIt() throws Exception {
        host(1, "server", "ETCD_HEARTBEAT_INTERVAL=250\nETCD_LISTEN_METRICS_URLS=http://10.0.0.1:2381\n");
        host(2, "server", "ETCD_DATA_DIR=/mnt/fast\n");

        ClusterSpec spec = written(adopt());

        NodeSettings first = layout(spec, 1).node().settings();
        NodeSettings second = layout(spec, 2).node().settings();
        Setting heartbeat = Setting.ofFlag("heartbeat-interval").orElseThrow();
        assertThat(first.get(heartbeat)).contains("250");
        assertThat(first.get(Setting.DATA_DIR)).contains("/var/lib/etcd");
        assertThat(second.get(heartbeat)).isEmpty();
        assertThat(second.get(Setting.LISTEN_METRICS_URLS)).isEmpty();
        assertThat(second.get(Setting.DATA_DIR)).contains("/mnt/fast");
    }

    @Test
    void followsTheWrapperScriptOfAUnitWithAnyName() throws Exception {
        wrapped(host(1, "server", ""), "", "");

        ClusterSpec spec = written(adopt());

        assertThat(spec.service().name()).isEqualTo("store");
        assertThat(spec.etcd().directory()).isEqualTo(Path.of("/opt/etcd"));
        assertThat(spec.configuration().file()).isEqualTo(VARIABLES);
        assertThat(spec.members().getFirst().overrides().managed()).isTrue();
    }

    @Test
    void doesNotManageAMemberWhoseScriptComputesAnOption() throws Exception {
        FakeHost host = host(1, "server", "");
        wrapped(host, "--quota-backend-bytes=$(disk-size)", "argument --quota-backend-bytes=4096\n");

        Adoption adoption = adopt();

        NodeLayout layout = layout(written(adoption), 1);
        assertThat(adoption.remarks())
                .anySatisfy(remark -> assertThat(remark).contains("quota-backend-bytes", "'managed: false'"));
        assertThat(layout.node()
                        .settings()
                        .get(Setting.ofFlag("quota-backend-bytes").orElseThrow()))
                .contains("4096");
        assertThat(guarded(layout).inspect()).isInstanceOf(StepState.Done.class);
        assertThat(guarded(layout.withoutData()).inspect()).isInstanceOf(StepState.Blocked.class);
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void reportsASecondClusterOnTheHosts() throws Exception {
        FakeHost host = host(1, "server", "");
        host.answeringBeginning(PROCESSES, process(host, "etcd") + "unit etcd-events\nprogram /opt/etcd/etcd\n");

        assertThat(adopt().remarks()).anyMatch(remark -> remark.endsWith("--unit etcd-events"));
    }

    @Test
    void blocksAFileThatGaveAMemberTheCertificateFileOfAnother() throws Exception {
        host(1, "member-node1", "");
        ClusterSpec guessed = withSecondMember(adopt().spec());
        host(2, "member-node2", "");

        assertThat(check(guessed, guessed, 1)).isInstanceOf(StepState.Done.class);
        assertThat(check(guessed, guessed, 2))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains(
                        "cert-file is /ssl/member-node2.pem on the host, but /ssl/member-node1.pem in the cluster file",
                        "cluster adopt prod --hosts 10.0.0.2 --force");
    }

    @Test
    void blocksAFileThatGaveAMemberTheSubjectOfAnother() throws Exception {
        host(1, "server", "");
        ClusterSpec guessed = withSecondMember(adopt().spec());
        host(2, "server", "");

        assertThat(check(guessed, guessed, 2))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("the subject of /ssl/server.pem is CN=node2 on the host, but CN=node1 in the cluster file");
    }

    @Test
    void allowsAnEditOfAFileThatWasNeverVerified() throws Exception {
        host(1, "server", "ETCD_HEARTBEAT_INTERVAL=250\n");
        ClusterSpec adopted = adopt().spec();
        String text = SpecWriter.write(adopted, "").replace("250", "300").replace("CN=node1", "CN=other");

        ClusterSpec edited = ClusterDocument.parse(Path.of("x"), text).spec();

        assertThat(edited).isNotEqualTo(adopted);
        assertThat(check(edited, adopted, 1)).isInstanceOf(StepState.Done.class);
    }

    @Test
    void writesAFileThatCanBeUpgradedAlthoughTheProxyIsOff() throws Exception {
        host(1, "server", "ETCD_PROXY=off\n");

        String upgraded = SpecWriter.write(adopt().spec(), "").replace("3.5.30", "3.6.16");

        assertThat(upgraded).contains("proxy:");
        assertThat(ClusterDocument.parse(Path.of("x"), upgraded).faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--wal-dir=", "--wal-dir=\"\"", "--wal-dir \"\"", "--wal-dir=/old --wal-dir="})
    void takesAnEmptyWalDirAsNone(String flag) throws Exception {
        started(host(1, "server", ""), "", flag + " --listen-metrics-urls= --auto-compaction-mode=");

        ClusterSpec spec = written(adopt());

        assertThat(spec.configuration().options()).isEmpty();
        assertThat(spec.members().getFirst().overrides().managed()).isTrue();
        assertThat(layout(spec, 1).node().logDirectory()).isEqualTo(Path.of("/var/lib/etcd/member/wal"));
    }

    @Test
    void resolvesRelativeDirectoriesAgainstTheWorkingDirectory() throws Exception {
        started(host(1, "server", "ETCD_DATA_DIR=\n"), "WorkingDirectory=/srv/store", "--wal-dir=../log/wal");

        ClusterSpec spec = written(adopt());

        assertThat(spec.members().getFirst().overrides().managed()).isTrue();
        assertThat(layout(spec, 1).node().stateDirectories())
                .containsExactly(Path.of("/srv/store/etcd1.etcd"), Path.of("/srv/log/wal"));
    }

    @Test
    void asksTheHostForAWorkingDirectoryThatTheUnitDoesNotSpellOut() throws Exception {
        started(host(1, "server", "ETCD_DATA_DIR=data\n"), "WorkingDirectory=~", "")
                .answeringBeginning(WORKING_DIRECTORY, "/srv/store\n");

        assertThat(layout(written(adopt()), 1).node().dataDirectory()).isEqualTo(Path.of("/srv/store/data"));
    }

    @ParameterizedTest
    @CsvSource({"'', /var/lib/etcd/member/wal", "log, /srv/store/log"})
    void understandsTheWalDirThatEarlierReleasesWrote(String written, Path meant) throws Exception {
        FakeHost host = started(
                        host(1, "server", ""), "WorkingDirectory=/srv/store", "--max-wals=7 --wal-dir=" + written)
                .answeringBeginning(WORKING_DIRECTORY, "/srv/store\n");
        String earlier = SpecWriter.write(adopt().spec(), "")
                .replaceAll("(?m)^ *wal-dir:.*\n", "")
                .replaceFirst("( *)max-wals:", "$1wal-dir: \"" + written + "\"\n$0");

        NodeLayout layout = layout(ClusterDocument.parse(Path.of("x"), earlier).spec(), 1);

        assertThat(earlier).contains("wal-dir");
        assertThat(layout.node().logDirectory()).isEqualTo(meant);
        assertThat(new FoundContent(layout)
                        .hasSettings(new MemberInspector(host, new EtcdVersion(3, 5, 30)).unit("etcd")))
                .isTrue();
    }

    @Test
    void findsAConfigurationFileWithARelativeName() throws Exception {
        String yaml = """
        name: etcd1
        wal-dir: ""
        listen-client-urls: http://10.0.0.1:2379
        advertise-client-urls: http://10.0.0.1:2379
        listen-peer-urls: http://10.0.0.1:2380
        initial-advertise-peer-urls: http://10.0.0.1:2380
        """;
        started(host(1, "server", ""), "WorkingDirectory=/srv/store", "--config-file ./etcd.yml")
                .withFile(Path.of("/srv/store/etcd.yml"), yaml, FileAccess.PUBLIC)
                .answeringBeginning(WORKING_DIRECTORY, "/srv/store\n")
                .answeringBeginning(
                        PROCESSES, "unit etcd\nprogram /opt/etcd/etcd\nargument --config-file=./etcd.yml\n");

        ClusterSpec spec = written(adopt());

        assertThat(spec.configuration().file()).isEqualTo(Path.of("/srv/store/etcd.yml"));
        assertThat(spec.members().getFirst().overrides().managed()).isTrue();
        assertThat(layout(spec, 1).node().logDirectory()).isEqualTo(Path.of("/srv/store/etcd1.etcd/member/wal"));
    }

    /** Gives the host another unit, which is not running. */
    private static FakeHost started(FakeHost host, String setting, String flags) {
        return host.answering(
                        "systemctl cat --no-pager etcd.service",
                        "[Service]\n%s\nEnvironmentFile=%s\nExecStart=/opt/etcd/etcd %s\n"
                                .formatted(setting, VARIABLES, flags))
                .answeringBeginning("systemctl list-units", "etcd.service loaded inactive dead\n")
                .answeringBeginning(PROCESSES, "");
    }

    private Step guarded(NodeLayout layout) {
        return AdoptedFileGuard.around(new WriteUnit(layout.host(), layout.unit(), true, _ -> false), layout);
    }

    private StepState check(ClusterSpec wanted, ClusterSpec adopted, int number) throws InterruptedException {
        return new CheckAdoption(layout(wanted, number).withUnverified(Optional.of(adopted))).inspect();
    }

    private static ClusterSpec withSecondMember(ClusterSpec spec) {
        return spec.withMembers(List.of(spec.members().getFirst(), NodeSpec.of("etcd2", "10.0.0.2")));
    }

    private NodeLayout layout(ClusterSpec spec, int number) {
        String name = "etcd" + number;
        return new NodeLayout(spec, spec.member(name).orElseThrow(), hosts.get(name), MemberSettings.State.NEW, true);
    }

    /** The specification as it is read back from the cluster file. */
    private static ClusterSpec written(Adoption adoption) {
        ClusterSpec spec = ClusterDocument.parse(Path.of("x"), SpecWriter.write(adoption.spec(), ""))
                .spec();
        assertThat(spec).isEqualTo(adoption.spec());
        return spec;
    }

    private Adoption adopt() throws InterruptedException {
        List<NodeSpec> nodes = hosts.keySet().stream()
                .map(name -> NodeSpec.of(name, name.replace("etcd", "10.0.0.")))
                .toList();
        return new Adopter(node -> hosts.get(node.name()))
                .adopt(nodes, new Adopter.Request("prod", new EtcdVersion(3, 5, 30), Optional.empty(), SshSpec.UNSET));
    }

    private static void wrapped(FakeHost host, String flags, String arguments) {
        host.answering("systemctl cat --no-pager store.service", "[Service]\nExecStart=" + WRAPPER + "\n")
                .answeringBeginning(PROCESSES, process(host, "store") + arguments)
                .withFile(
                        WRAPPER,
                        "#!/bin/bash\nset -a\n. %s\nexec /opt/etcd/etcd %s\n".formatted(VARIABLES, flags),
                        FileAccess.PUBLIC);
    }

    private static String process(FakeHost host, String unit) {
        return "unit " + unit + "\nprogram /opt/etcd/etcd\n"
                + host.text(VARIABLES).replaceAll("(?m)^ETCD", "variable ETCD");
    }

    private FakeHost host(int number, String file, String more) throws IOException {
        FakeHost host = new FakeHost("etcd" + number)
                .answering(
                        "systemctl cat --no-pager etcd.service",
                        "[Service]\nEnvironmentFile=" + VARIABLES + "\nExecStart=/opt/etcd/etcd\n")
                .answeringBeginning("sh -c 'user=$1 directory=$2", "")
                .withFile(VARIABLES, variables(number, file) + more, FileAccess.PUBLIC)
                .withFile(Path.of("/ssl/ca.pem"), pem(AUTHORITY), FileAccess.PUBLIC);
        MadeCertificate own = MadeCertificate.named("node" + number)
                .ip("10.0.0." + number)
                .by(AUTHORITY)
                .make();
        host.withFile(Path.of("/ssl", file + ".pem"), pem(own), FileAccess.PUBLIC);
        hosts.put(host.name(), host.answeringBeginning(PROCESSES, process(host, "etcd")));
        return host;
    }

    private String pem(MadeCertificate certificate) throws IOException {
        return Files.readString(certificate.write(directory.resolve("made.pem")));
    }

    private static String variables(int number, String file) {
        String tls = """
            ETCD_CLIENT_CERT_AUTH=True
            ETCD_TRUSTED_CA_FILE=/ssl/ca.pem
            ETCD_CERT_FILE=/ssl/%1$s.pem
            ETCD_KEY_FILE=/ssl/%1$s-key.pem
            """.formatted(file);
        return """
            ETCD_NAME=etcd%1$d
            ETCD_DATA_DIR=/var/lib/etcd
            ETCD_LISTEN_CLIENT_URLS=https://10.0.0.%1$d:2379
            ETCD_ADVERTISE_CLIENT_URLS=https://10.0.0.%1$d:2379
            ETCD_LISTEN_PEER_URLS=https://10.0.0.%1$d:2380
            ETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.0.0.%1$d:2380
            ETCD_INITIAL_CLUSTER=etcd1=https://10.0.0.1:2380,etcd2=https://10.0.0.2:2380
            """.formatted(number) + tls + tls.replace("ETCD_", "ETCD_PEER_");
    }
}
