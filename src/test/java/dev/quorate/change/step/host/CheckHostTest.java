package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.change.step.member.MoveLeftoversAside;
import dev.quorate.cluster.node.HostNeeds;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec.Account;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CheckHostTest {

    private static final String GOOD = """
        uid . 0
        init . systemd
        systemd . 252
        space /var/lib/etcd 51200
        mount /var/lib/etcd rw,relatime
        space /usr/local/bin 51200
        mount /usr/local/bin rw,relatime
        space /etc/etcd/pki 51200
        mount /etc/etcd/pki rw,relatime
        space /etc/systemd/system 51200
        mount /etc/systemd/system rw,relatime
        reach 10.0.0.2/2379 open
        reach 10.0.0.2/2380 bash: line 1: /dev/tcp/10.0.0.2/2380: Connection refused
        """;

    private static final Path CONFIGURATION = Path.of("/etc/etcd/etcd.conf.yml");

    private final FakeHost host = new FakeHost("etcd1").answering("mountpoint -q /var/lib/etcd", 1, "", "");
    private final NodeLayout layout = layout(false);

    @BeforeEach
    void hasUsableStorage() {
        host.answering(StorageProblem.command(layout.node()).line(), "");
    }

    @Test
    void aHostThatHasAllIsFit() throws Exception {
        assertThat(inspect(GOOD)).isEqualTo(StepState.done("debian 12"));
    }

    @Test
    void everythingInTheWayIsToldAtOnce() throws Exception {
        StepState state = inspect(GOOD.replace("uid . 0", "uid . 1000")
                .replace("/var/lib/etcd 51200", "/var/lib/etcd 12")
                .replace("/usr/local/bin rw", "/usr/local/bin rw,noexec")
                .replace("2379 open", "2379 silence"));

        assertThat(state)
                .isEqualTo(StepState.blocked(
                        "commands do not run as root on this host; only 12 MB are free for /var/lib/etcd, but 256"
                                + " MB are required; programs cannot run from /usr/local/bin because it is mounted noexec;"
                                + " 10.0.0.2:2379 (etcd2) is not responding",
                        "connect as root, or set sudo in the cluster file; free up disk space; mount it with exec,"
                                + " or choose a different path for the binaries; check that the host is up and that no"
                                + " firewall blocks ports 2379 and 2380"));
    }

    @Test
    void whoIsNotRootIsToldSoAndLooksAtNothingThatOnlyRootMaySee() throws Exception {
        host.withDirectory(Path.of("/var/lib/etcd"), FileAccess.PRIVATE_DIRECTORY)
                .withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY);

        assertThat(inspect(GOOD.replace("uid . 0", "uid . 1000")))
                .isEqualTo(StepState.blocked(
                        "commands do not run as root on this host",
                        "connect as root, or set sudo in the cluster file"));
    }

    @Test
    void aFileSystemThatTakesNoFilesIsTold() throws Exception {
        StepState state = inspect(GOOD.replace("/etc/etcd/pki rw", "/etc/etcd/pki ro"));

        assertThat(state)
                .isEqualTo(StepState.blocked("the file system of /etc/etcd/pki is read-only", "mount it read-write"));
    }

    @Test
    void aReadOnlyDirectoryThatHasTheRightProgramIsNoObstacle() throws Exception {
        String readOnly = GOOD.replace("/usr/local/bin rw", "/usr/local/bin ro").replace("bin 51200", "bin 0");
        assertThat(inspect(readOnly)).isInstanceOf(StepState.Blocked.class);

        host.withFile(Path.of("/usr/local/bin/etcd"), "", FileAccess.PROGRAM)
                .answering("/usr/local/bin/etcd --version", "etcd Version: 3.4.1\n");
        assertThat(inspect(readOnly)).isInstanceOf(StepState.Blocked.class);

        host.answering(
                "/usr/local/bin/etcd --version",
                "etcd Version: " + layout.node().version() + "\n");
        assertThat(inspect(readOnly)).isEqualTo(StepState.done("debian 12"));
    }

    @Test
    void aHostWithoutSystemdIsNotLookedAtFurther() throws Exception {
        assertThat(inspect("uid . 0\nspace /var/lib/etcd 1\n"))
                .isEqualTo(StepState.blocked(
                        "the host does not run systemd",
                        "use a host that runs systemd, not a container without an init system"));
    }

    @Test
    void anAddressWithoutRouteIsNamedWithTheReason() throws Exception {
        StepState state = inspect(GOOD.replace(
                "2379 open", "2379 bash: connect: No route to host bash: line 1: /dev/tcp/x: No route to host"));

        assertThat(state)
                .isEqualTo(StepState.blocked(
                        "10.0.0.2:2379 (etcd2) cannot be reached: No route to host",
                        "fix the network route between the hosts"));
    }

    @Test
    void aRejectionByAFirewallIsNotTakenForAMissingRoute() throws Exception {
        StepState state = inspect(GOOD.replace("2379 open", "2379 No route to host\nrejected 10.0.0.2/2379 firewall"));

        assertThat(state)
                .asString()
                .contains("a firewall rejects", "kind: firewalld")
                .doesNotContain("route");
    }

    @Test
    void aMissingProgramIsNamed() throws Exception {
        assertThat(inspect(GOOD + "missing . find gzip\n"))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("find, gzip");
    }

    @Test
    void anImmutableUsrLeadsToOptBin() throws Exception {
        assertThat(inspect(GOOD.replace("/usr/local/bin rw", "/usr/local/bin ro")))
                .asString()
                .contains("directory: /opt/bin");
    }

    @Test
    void aNewMemberWhoseUserCannotRunEtcdIsRefused() throws Exception {
        assertThat(tryProgram("forbidden /usr/local/bin/etcd\n"))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("fapolicyd-cli --file add /usr/local/bin/etcd");
    }

    @Test
    void aProgramThatCannotBeTriedAsItsUserIsReportedAsNotChecked() throws Exception {
        assertThat(tryProgram("unchecked the permissions\n"))
                .isInstanceOfSatisfying(
                        StepState.Done.class,
                        done -> assertThat(done.warnings()).containsExactly("not checked: the permissions"));
    }

    private StepState tryProgram(String report) throws InterruptedException {
        var create = new CreateUser(host, layout.spec().service().account());
        String check = ShellScript.file("check-start", "")
                .withProcessFunctions()
                .reads("etcd:etcd", false, 0, "", "", "program", "/usr/local/bin/etcd")
                .line();
        host.answering(create.inspectCommand().line(), "passwd\ngroup\n").answering(check, report);
        return new TryProgramAsUser(create, layout.node()).inspect();
    }

    @Test
    void namesMustLeadToTheirMembers() throws Exception {
        HostNeeds needs = new HostNeeds(
                true,
                List.of(),
                List.of(
                        new HostNeeds.Neighbour("etcd1", List.of("etcd1.lan"), "10.0.0.1", List.of()),
                        new HostNeeds.Neighbour("etcd2", List.of("etcd2.lan"), "10.0.0.2", List.of()),
                        new HostNeeds.Neighbour("etcd3", List.of("etcd3.lan"), "10.0.0.3", List.of())),
                Optional.empty(),
                "");
        answering(
                needs, "uid . 0\ninit . systemd\nname etcd1.lan 127.0.1.1\nname etcd2.lan 10.9.9.9\nname etcd3.lan\n");

        assertThat(new CheckHost(layout.node(), needs).inspect())
                .isEqualTo(StepState.blocked(
                        "etcd2.lan resolves to 10.9.9.9, not to 10.0.0.2; the name etcd3.lan cannot be resolved",
                        "correct the entry in DNS or /etc/hosts, or the address in the cluster file; add the name"
                                + " to DNS or /etc/hosts, or use IP addresses for the members"));
    }

    @Test
    void aSystemdThatIsTooOldIsTold() throws Exception {
        assertThat(inspect(GOOD.replace("systemd . 252", "systemd . 219")))
                .isEqualTo(StepState.blocked(
                        "systemd 219 is too old; Quorate requires systemd 230 or newer",
                        "upgrade the host to a newer release of its distribution"));
    }

    @Test
    void aUserWhoIsThereWithALoginShellIsAWarning() throws Exception {
        assertThat(inspect(GOOD + "account etcd /var/lib/etcd:/bin/bash\n"))
                .isEqualTo(
                        StepState.leaving(
                                "debian 12",
                                List.of(
                                        "the user etcd already exists and has the shell /bin/bash instead of /usr/sbin/nologin. To"
                                                + " make it match the cluster file, run 'usermod --shell /usr/sbin/nologin etcd'")));
    }

    @Test
    void aUserWithAnotherHomeThanTheFileSaysIsAWarning() throws Exception {
        Account account = new Account("etcd", "etcd", Optional.of(Path.of("/etc/etcd")), Path.of("/sbin/nologin"));
        HostNeeds needs = new HostNeeds(true, List.of(), List.of(), Optional.of(account), "");
        answering(needs, "uid . 0\ninit . systemd\naccount etcd /var/lib/etcd:/usr/sbin/nologin\n");

        assertThat(new CheckHost(layout.node(), needs).inspect())
                .isEqualTo(
                        StepState.leaving(
                                "debian 12",
                                List.of(
                                        "the user etcd already exists and has the home directory /var/lib/etcd instead of"
                                                + " /etc/etcd. To make it match the cluster file, run 'usermod --home /etc/etcd etcd'")));
    }

    @Test
    void aUserOtherSystemsGiveAnotherShellThatLogsNobodyInIsFine() throws Exception {
        assertThat(inspect(GOOD + "account etcd /var/lib/etcd:/bin/false\n")).isEqualTo(StepState.done("debian 12"));
    }

    @Test
    void temporaryFilesThatCannotRunAreOnlyAWarning() throws Exception {
        assertThat(inspect(GOOD + "mount /tmp noexec\n"))
                .isEqualTo(StepState.done(
                        "debian 12",
                        List.of("/tmp is mounted noexec, which is harmless because no etcd binary is run from there")));
    }

    @Test
    void dataOfAnotherEtcdIsRefused() throws Exception {
        host.withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY);

        assertThat(inspect(GOOD))
                .isEqualTo(
                        StepState.blocked(
                                "/var/lib/etcd contains the data of another etcd",
                                "move the data away manually, or add --park so that cluster up or member replace moves it aside"));
    }

    @Test
    void dataBegunUnderTheClustersTokenIsItsOwn() throws Exception {
        host.withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY)
                .withFile(Path.of("/etc/etcd/etcd.conf.yml"), "initial-cluster-token: token-1", FileAccess.PUBLIC);

        assertThat(inspect(GOOD)).isEqualTo(StepState.done("debian 12"));
    }

    @Test
    void leftoversAreParkedOnlyAfterTheirServiceIsStopped() throws Exception {
        String giving =
                MemberStorage.giving(Path.of("/var/lib/etcd.parked-now")).line();
        host.withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY)
                .answering(giving, "");
        MoveLeftoversAside step = new MoveLeftoversAside(layout.node(), "token-1", "now");

        assertThat(step.inspect())
                .isEqualTo(
                        StepState.needed(
                                "/var/lib/etcd contains the data of another etcd: member",
                                List.of(
                                        Change.of("stop etcd.service"),
                                        new Change.KeepingChange(
                                                "rename /var/lib/etcd to /var/lib/etcd.parked-now",
                                                "old data",
                                                Path.of("/var/lib/etcd.parked-now")),
                                        Change.of(
                                                "chown -R root:root /var/lib/etcd.parked-now, so that only root can read it"))));
        step.apply();
        assertThat(host.changes())
                .containsExactly("stop etcd.service", "rename /var/lib/etcd /var/lib/etcd.parked-now", "run " + giving);
        assertThat(step.inspect()).isEqualTo(StepState.done("none"));
    }

    @Test
    void dataTheClusterCountsOnIsNeverParked() throws Exception {
        host.withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY);

        assertThat(new MoveLeftoversAside(layout(true).node(), "token-1", "now").inspect())
                .isEqualTo(StepState.done("none"));
    }

    @Test
    void aMemberWhoseDataIsNotWhereTheFileSaysIsToldBeforeItsConfigurationChanges() throws Exception {
        NodeLayout joined = layout(true);
        answering(joined.needs(), GOOD);

        assertThat(new CheckHost(joined.node(), joined.needs()).inspect())
                .isEqualTo(StepState.blocked(
                        "etcd1 is already a member, but has no data in /var/lib/etcd",
                        "if data-directory was changed in the cluster file, change it back and run 'cluster up',"
                                + " then change it again; to use another host, change the address back and run"
                                + " 'cluster migrate NAME=ADDRESS'; if the member's data is lost, run 'member"
                                + " replace NAME'; if the data of all members is lost, run 'cluster down'"));
        host.withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY);
        assertThat(new CheckHost(joined.node(), joined.needs()).inspect()).isEqualTo(StepState.done("debian 12"));
    }

    @Test
    void theHostOfAnotherMemberIsNotGivenToANewOne() throws Exception {
        host.withService("etcd.service", ServiceStatus.State.RUNNING)
                .withFile(CONFIGURATION, "name: etcd2\ninitial-cluster-token: token-1\n", FileAccess.PUBLIC);

        assertThat(inspect(GOOD))
                .isEqualTo(StepState.blocked(
                        "the host already belongs to etcd2",
                        "correct the address of etcd1 in the cluster file; if etcd2 has left that host, stop its"
                                + " service there; if only the name in its settings is wrong, change that to etcd1"));
    }

    @Test
    void aMemberDoesNotMoveToTheHostOfAnotherCluster() throws Exception {
        NodeLayout former = layout(true);
        ClusterSpec moved = ClusterSpec.of(
                        "demo", List.of(NodeSpec.of("etcd1", "10.0.0.9"), NodeSpec.of("etcd2", "10.0.0.2")))
                .withToken("token-1");
        NodeLayout moving = new NodeLayout(moved, moved.members().getFirst(), host, State.NEW, true)
                .after(Optional.of(former.node()));
        answering(moving.needs(), GOOD);
        host.withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY)
                .withFile(CONFIGURATION, "name: etcd1\ninitial-cluster-token: 'staging'\n", FileAccess.PUBLIC);

        assertThat(new CheckHost(moving.node(), moving.needs(), moving.move()).inspect())
                .isEqualTo(StepState.blocked(
                        "the host belongs to a member of another cluster",
                        "correct the address of etcd1 in the cluster file"));
    }

    private StepState inspect(String looked) throws InterruptedException {
        answering(layout.needs(), looked);
        return new CheckHost(layout.node(), layout.needs()).inspect();
    }

    private void answering(HostNeeds needs, String looked) {
        host.answering(HostInspection.command(needs).line(), looked);
    }

    @Test
    void theUnitOfAMemberThatFailsAtEveryStartIsNotAnotherProcess() throws Exception {
        host.withDirectory(Path.of("/var/lib/etcd/member"), FileAccess.PRIVATE_DIRECTORY)
                .withFile(
                        Path.of("/proc/net/tcp"),
                        "header\n0: 00000000:094B 00000000:0000 0A 0:0 0:0 0 0 0 4711\n",
                        FileAccess.PUBLIC)
                .answeringBeginning("sh -c 'for inode", "812 etcd.service etcd\n");

        assertThat(new CheckHost(layout(true).node(), HostNeeds.NONE).inspect()).isInstanceOf(StepState.Done.class);
    }

    private NodeLayout layout(boolean joined) {
        NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
        ClusterSpec spec = ClusterSpec.of("demo", List.of(member, NodeSpec.of("etcd2", "10.0.0.2")))
                .withToken("token-1");
        return new NodeLayout(spec, member, host, State.NEW, joined);
    }
}
