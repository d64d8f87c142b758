package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.Hint;
import dev.quorate.change.step.certificate.DistributeCertificates;
import dev.quorate.change.step.member.MoveDataAside;
import dev.quorate.change.step.member.PurgeData;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.change.step.member.WriteNodeConfig;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.HostNeeds;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.OtherForms;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepsTest {

    private static final Path DATA = Path.of("/var/lib/etcd");
    private static final Path CONFIGURATION = Path.of("/etc/etcd/etcd.yaml");
    private static final Path ETCD = Path.of("/usr/bin/etcd");
    private static final String TCP_HEADER = "  sl  local_address rem_address   st tx_queue rx_queue\n";

    private final FakeHost host = new FakeHost("host1")
            .answering("mountpoint -q /var/lib/etcd", 1, "", "")
            .answering(
                    StorageProblem.command(node(new FakeHost("host1"), false)).line(), "");

    @Test
    void anyMachineButLinuxIsRefused() throws Exception {
        host.withFacts(new HostFacts("Darwin", "arm64", "", "operator"));

        assertThat(new CheckHost(node(), HostNeeds.NONE).inspect())
                .isEqualTo(StepState.blocked(
                        "this host runs Darwin, but only Linux hosts are supported", "use a Linux host"));
    }

    @Test
    void namesTheAddressAnotherProcessListensOn() throws Exception {
        host.answeringBeginning("sh -c 'for inode", "");
        listening(
                "0100000A:094B 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711",
                "0200000A:094C 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711");

        assertThat(new CheckHost(node(), HostNeeds.NONE).inspect())
                .isEqualTo(StepState.blocked(
                        "another process is listening on 10.0.0.1:2379",
                        "find the process with 'ss -ltnp' and stop it, or choose a different port"));
    }

    @Test
    void namesTheProcessThatHoldsAPortAndItsUnitWhereTheyCanBeSeen() throws Exception {
        host.answeringBeginning("sh -c 'for inode", "812 etcd.service etcd\n");
        listening("00000000:094B 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711");

        assertThat(new CheckHost(node(), HostNeeds.NONE).inspect())
                .isEqualTo(StepState.blocked(
                        "another process is listening on 10.0.0.1:2379: etcd (pid 812, unit etcd.service)",
                        "stop it with 'systemctl disable --now etcd.service', or choose a different port"));
    }

    @Test
    void aServiceThatIsRestartedDuringTheCheckIsNoOtherProcess() throws Exception {
        host.answeringBeginning("sh -c 'for inode", "812 etcd.service etcd\n");
        listening("00000000:094B 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711");
        Host restarting = (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.class}, (_, method, arguments) -> {
                    if (arguments != null
                            && arguments[0] instanceof ShellCommand command
                            && command.line().startsWith("sh -c 'for inode")) {
                        host.withService(node().service(), ServiceStatus.State.RUNNING);
                    }
                    return method.invoke(host, arguments);
                });

        assertThat(new CheckHost(node(restarting, false), HostNeeds.NONE).inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void aProcessOfNoUnitIsToBeStoppedByHand() throws Exception {
        host.answeringBeginning("sh -c 'for inode", "812 . my server\n");
        listening("00000000:094B 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711");

        assertThat(new CheckHost(node(), HostNeeds.NONE).inspect())
                .isEqualTo(StepState.blocked(
                        "another process is listening on 10.0.0.1:2379: my server (pid 812)",
                        "stop that process, or choose a different port"));
    }

    @Test
    void aWildcardListenerTakesEveryAddress() throws Exception {
        host.answeringBeginning("sh -c 'for inode", "");
        listening("00000000:094C 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711");

        assertThat(new CheckHost(node(), HostNeeds.NONE).inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason())
                                .isEqualTo("another process is listening on 10.0.0.1:2380"));
    }

    @Test
    void aConnectionIsNoListener() throws Exception {
        listening("0100000A:094B 0200000A:D431 01");

        assertThat(new CheckHost(node(), HostNeeds.NONE).inspect()).isEqualTo(StepState.done("debian 12"));
    }

    @Test
    void theMembersOwnPortsAreItsOwn() throws Exception {
        host.withService("etcd", State.RUNNING);
        listening("0100000A:094B 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711");

        assertThat(new CheckHost(node(), HostNeeds.NONE).inspect()).isEqualTo(StepState.done("etcd is running"));
    }

    @Test
    void binariesOfTheVersionAskedForAreFound() throws Exception {
        etcdSays("etcd Version: 3.5.30\nGit SHA: Not provided\n");

        assertThat(new CheckBinaries(node()).inspect()).isEqualTo(StepState.done("etcd 3.5.30 at /usr/bin/etcd"));
    }

    @Test
    void binariesOfAnotherVersionAreRefused() throws Exception {
        etcdSays("etcd Version: 3.4.23\n");

        assertThat(new CheckBinaries(node()).inspect())
                .isEqualTo(StepState.blocked(
                        "/usr/bin/etcd is etcd 3.4.23, not 3.5.30", "install etcd 3.5.30 at that path"));
    }

    @Test
    void directoriesAreMadeForTheirOwnerAlone() throws Exception {
        Step step = new PrepareDirectories(host, List.of(directory(Path.of("/etc/etcd/pki")), directory(DATA)));

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "directories are missing or have the wrong owner or permissions",
                        List.of(
                                "/etc/etcd/pki is missing, should be 0700 etcd:etcd",
                                "/var/lib/etcd is missing, should be 0700 etcd:etcd")));
        step.apply();
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }

    @Test
    void aDirectoryOpenToOthersIsClosed() throws Exception {
        host.withDirectory(DATA, FileAccess.PROGRAM.withOwner(owner()));

        assertThat(new PrepareDirectories(host, List.of(directory(DATA))).inspect())
                .isEqualTo(StepState.needed(
                        "directories are missing or have the wrong owner or permissions",
                        List.of("/var/lib/etcd is 0755 etcd:etcd, should be 0700 etcd:etcd")));
    }

    @Test
    void aFileInThePlaceOfADirectoryIsLeftAlone() throws Exception {
        host.withFile(DATA, "precious", FileAccess.PUBLIC);

        assertThat(new PrepareDirectories(host, List.of(directory(DATA))).inspect())
                .isEqualTo(StepState.blocked("/var/lib/etcd is not a directory", "move the file away"));
    }

    @Test
    void certificatesNotYetIssuedAreUnknown(@TempDir Path store) throws Exception {
        NodeFile file = new NodeFile(store.resolve("a.crt"), Path.of("/pki/a.crt"), FileAccess.PUBLIC);

        assertThat(new DistributeCertificates(host, List.of(file)).inspect())
                .isEqualTo(StepState.unknownUntil(
                        "issue certificates",
                        "a certificate is missing on this machine",
                        List.of("/pki/a.crt (0644)")));
    }

    @Test
    void aCertificateThatIsToBeIssuedAgainIsNamedThoughItIsThere(@TempDir Path store) throws Exception {
        Path shared = Files.writeString(store.resolve("shared.crt"), "old");
        Path other = Files.writeString(store.resolve("other.crt"), "same");
        host.withFile(Path.of("/pki/shared.crt"), "old", FileAccess.PUBLIC)
                .withFile(Path.of("/pki/other.crt"), "same", FileAccess.PUBLIC);
        List<NodeFile> files = List.of(
                new NodeFile(shared, Path.of("/pki/shared.crt"), FileAccess.PUBLIC),
                new NodeFile(other, Path.of("/pki/other.crt"), FileAccess.PUBLIC));

        assertThat(new DistributeCertificates(host, files, () -> Set.of(shared)).inspect())
                .isEqualTo(StepState.needed(
                        "certificates or keys are missing or different",
                        List.of(Change.file(Path.of("/pki/shared.crt"), "will be replaced by the newly issued file"))));
        assertThat(new DistributeCertificates(host, files, Set::of).inspect()).isEqualTo(StepState.done());
    }

    @Test
    void onlyCertificatesThatDifferAreDistributed(@TempDir Path store) throws Exception {
        Path same = Files.writeString(store.resolve("same.crt"), "same");
        Path other = Files.writeString(store.resolve("other.key"), "other");
        host.withFile(Path.of("/pki/same.crt"), "same", FileAccess.PUBLIC)
                .withFile(Path.of("/pki/other.key"), "older", FileAccess.PUBLIC);
        Step step = new DistributeCertificates(
                host,
                List.of(
                        new NodeFile(same, Path.of("/pki/same.crt"), FileAccess.PUBLIC),
                        new NodeFile(other, Path.of("/pki/other.key"), FileAccess.PRIVATE)));

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "certificates or keys are missing or different",
                        List.of(Change.file(
                                Path.of("/pki/other.key"), "is 0644, should be 0600 with the content of other.key"))));
        step.apply();
        assertThat(host.changes()).containsExactly("write /pki/other.key 0600");
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }

    @Test
    void aFileIsAsOldAsItsContentWhenOnlyItsAccessWasWrong(@TempDir Path store) throws Exception {
        Path key = Files.writeString(store.resolve("own.key"), "secret");
        host.withFile(Path.of("/pki/own.key"), "secret", FileAccess.PUBLIC);
        host.withFile(CONFIGURATION, node().configurationFile().content(), FileAccess.PRIVATE.withOwner(owner()));

        new DistributeCertificates(host, List.of(new NodeFile(key, Path.of("/pki/own.key"), FileAccess.PRIVATE)))
                .apply();
        new WriteNodeConfig(node(), Optional.of(node().configurationFile()), OtherForms.NONE).apply();

        assertThat(host.changes())
                .containsExactly("access /pki/own.key 0600", "access /etc/etcd/etcd.yaml 0644 etcd:etcd");
    }

    @Test
    void aConfigurationIsShownAsDifference() throws Exception {
        Step step = new WriteNodeConfig(node(), Optional.of(node().configurationFile()), OtherForms.NONE);
        String wanted = node().configurationFile().content();
        host.withFile(CONFIGURATION, wanted.replace("name: etcd1", "name: old"), FileAccess.PUBLIC);

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "/etc/etcd/etcd.yaml differs",
                        List.of(Change.removed("name: old"), Change.added("name: etcd1"))));
        step.apply();
        assertThat(host.text(CONFIGURATION)).isEqualTo(wanted);
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }

    @Test
    void aConfigurationOfTheWrongModeIsWrittenAgain() throws Exception {
        host.withFile(CONFIGURATION, node().configurationFile().content(), FileAccess.PRIVATE.withOwner(owner()));

        assertThat(new WriteNodeConfig(node(), Optional.of(node().configurationFile()), OtherForms.NONE).inspect())
                .isEqualTo(StepState.needed("/etc/etcd/etcd.yaml is 0600 etcd:etcd, should be 0644 etcd:etcd"));
    }

    @Test
    void startsWhatIsStoppedAndLetsGoOnWhatIsPaused() throws Exception {
        Step step = StartMember.withNewData(node());

        assertThat(step.inspect()).isEqualTo(StepState.needed("stopped"));
        step.apply();
        assertThat(step.inspect()).isEqualTo(StepState.done("running"));
        host.withService("etcd", State.PAUSED);
        assertThat(step.inspect()).isEqualTo(StepState.needed("its process is paused, and will be resumed"));
        step.apply();
        assertThat(host.changes()).containsExactly("start etcd", "resume etcd");
    }

    @Test
    void neverStartsAMemberWhoseDataIsLost() throws Exception {
        host.withService("etcd", State.DEAD);

        assertThat(StartMember.withNewData(joined()).inspect())
                .isEqualTo(StepState.blocked(
                        "etcd1 has no data in /var/lib/etcd, although it is a member of the cluster",
                        Hint.diagnose("run 'recover' to see how to rebuild the member")));
        host.withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY);
        assertThat(StartMember.withNewData(joined()).inspect()).isEqualTo(StepState.needed("not running"));
    }

    @Test
    void stopsWhatIsAlive() throws Exception {
        host.withService("etcd", State.PAUSED);
        Step step = StopMember.regardlessOfQuorum(node());

        assertThat(step.inspect()).isEqualTo(StepState.needed("paused"));
        step.apply();
        assertThat(step.inspect()).isEqualTo(StepState.done("not running"));
    }

    @Test
    void dataIsLeftAloneUntilAPendingRestartIsCancelled() throws Exception {
        host.withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY)
                .withDirectory(DATA, FileAccess.PRIVATE_DIRECTORY)
                .withPendingRestart("etcd");

        assertThat(StopMember.regardlessOfQuorum(node()).inspect())
                .isEqualTo(StepState.needed("systemd is about to start etcd"));
        assertThat(new MoveDataAside(node(), "now").inspect()).isInstanceOf(StepState.UnknownUntil.class);
        assertThat(new PurgeData(node()).inspect()).isInstanceOf(StepState.UnknownUntil.class);
    }

    @Test
    void parksDataOfAStoppedMemberOnly() throws Exception {
        host.withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY).withService("etcd", State.RUNNING);
        Step step = new MoveDataAside(node(), "20261120T101112Z");

        List<Change> changes = List.of(
                new Change.KeepingChange(
                        "rename /var/lib/etcd to /var/lib/etcd.parked-20261120T101112Z",
                        "old data",
                        Path.of("/var/lib/etcd.parked-20261120T101112Z")),
                Change.of("chown -R root:root /var/lib/etcd.parked-20261120T101112Z, so that only root can read it"));
        String giving = MemberStorage.giving(Path.of("/var/lib/etcd.parked-20261120T101112Z"))
                .line();
        host.answering(giving, "").answeringBeginning("sh -c 'processes_named() {", "same database\nsame log\n");

        assertThat(step.inspect()).isEqualTo(StopMember.awaited(changes));
        host.withService("etcd", State.STOPPED);
        assertThat(step.inspect()).isEqualTo(StepState.needed("the member has data", changes));
        step.apply();
        assertThat(host.changes()).contains("run " + giving);
        assertThat(step.notes())
                .containsExactly(
                        "/var/lib/etcd was moved to /var/lib/etcd.parked-20261120T101112Z, which only root can read");
        assertThat(step.inspect()).isEqualTo(StepState.done("no data"));
        assertThat(host.files().list(Path.of("/var/lib/etcd.parked-20261120T101112Z")))
                .containsExactly("member");
    }

    @Test
    void noStepChangesAnythingByLooking() throws Exception {
        etcdSays("etcd Version: 3.5.30\n");
        listening();
        Node node = node(new ReadOnlyHost(host), false);

        for (Step step : List.of(
                new CheckHost(node, HostNeeds.NONE),
                new CheckBinaries(node),
                new PrepareDirectories(new ReadOnlyHost(host), List.of(directory(DATA))),
                new WriteNodeConfig(node, Optional.of(node.configurationFile()), OtherForms.NONE),
                StartMember.withNewData(node),
                StopMember.regardlessOfQuorum(node),
                new MoveDataAside(node, "now"))) {
            step.inspect();
        }

        assertThat(host.changes()).isEmpty();
        assertThatThrownBy(() -> StartMember.withNewData(node).apply()).isInstanceOf(IllegalStateException.class);
    }

    private static NodeDirectory directory(Path path) {
        return NodeDirectory.own(path, FileAccess.PRIVATE_DIRECTORY.withOwner(owner()));
    }

    private void etcdSays(String output) {
        host.withFile(ETCD, "elf", FileAccess.PROGRAM).answering("/usr/bin/etcd --version", output);
    }

    private void listening(String... sockets) {
        StringBuilder table = new StringBuilder(TCP_HEADER);
        for (int i = 0; i < sockets.length; i++) {
            table.append("   ").append(i).append(": ").append(sockets[i]).append(" 00000000:00000000\n");
        }
        host.withFile(Path.of("/proc/net/tcp"), table.toString(), FileAccess.PUBLIC);
    }

    private Node node() {
        return node(host, false);
    }

    private Node joined() {
        return node(host, true);
    }

    private static Optional<FileAccess.Owner> owner() {
        return Optional.of(new FileAccess.Owner("etcd", "etcd"));
    }

    private static Node node(Host host, boolean joined) {
        NodeSettings settings = NodeSettings.NONE
                .with(Setting.NAME, "etcd1")
                .with(Setting.DATA_DIR, DATA)
                .with(Setting.LISTEN_CLIENT_URLS, "https://10.0.0.1:2379")
                .with(Setting.LISTEN_PEER_URLS, "https://10.0.0.1:2380");
        return TestNode.of(
                "etcd1",
                host,
                ServiceSpec.PROCESSES,
                new InstalledEtcd(ETCD, new EtcdVersion(3, 5, 30)),
                new Node.Configuration(ConfigurationForm.YAML_FILE, CONFIGURATION, settings),
                owner(),
                joined);
    }
}
