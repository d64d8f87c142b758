package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.program.PrepareProgram;
import dev.quorate.change.runtime.systemd.RemoveService;
import dev.quorate.change.runtime.systemd.WriteUnit;
import dev.quorate.change.step.member.WriteNodeConfig;
import dev.quorate.cluster.binary.ProgramChoice;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.cluster.node.OtherForms;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.ServiceSpec.Account;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.testing.FakeHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HostStepsTest {

    private static final Path UNIT = Path.of("/etc/systemd/system/etcd.service");
    private static final Path CONFIGURATION = Path.of("/etc/etcd/etcd.conf.yml");
    private static final Path ENVIRONMENT = Path.of("/etc/default/etcd");

    private final FakeHost host = new FakeHost("etcd1");
    private final NodeLayout layout = layout();

    @Test
    void aUserThatIsThereStays() throws Exception {
        CreateUser step = new CreateUser(host, Account.DEFAULT);
        host.answering(step.inspectCommand().line(), "passwd\ngroup\n")
                .answering("getent passwd etcd", "etcd:x:999:997::/var/lib/etcd:/bin/sh\n");

        assertThat(step.inspect()).isEqualTo(StepState.done("the user etcd exists"));
        assertThat(new RemoveUser(layout.node(), Account.DEFAULT, List.of()).inspect())
                .isEqualTo(StepState.done("the user etcd is kept because Quorate did not create it"));
    }

    @Test
    void aUserThatIsMissingIsMadeWithoutHomeAndLogin() throws Exception {
        CreateUser step = new CreateUser(host, Account.DEFAULT);
        host.answering(step.inspectCommand().line(), "");

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "etcd:etcd does not exist",
                        List.of(
                                "groupadd --system etcd",
                                "useradd --system --no-create-home --gid etcd --shell /usr/sbin/nologin"
                                        + " --comment 'etcd (made by quorate)' etcd")));
    }

    @Test
    void aUserThatAPlanMadeIsRemoved() throws Exception {
        host.answering("getent passwd etcd", "etcd:x:999:997:etcd (made by quorate):/:/usr/sbin/nologin\n");

        RemoveUser step = new RemoveUser(layout.node(), Account.DEFAULT, List.of(Path.of("/var/lib/etcd")));
        host.answering(step.inspectCommand().line(), "/var/lib/etcd.parked-before\n")
                .answeringBeginning("sh -c", "")
                .answering(step.giving().line(), "")
                .answering("userdel etcd", "")
                .answering("getent group etcd", 2, "", "");

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "the user etcd exists",
                        List.of("chown -R root:root /var/lib/etcd.parked-before", "userdel etcd")));
        step.apply();

        assertThat(host.changes()).containsExactly("run " + step.giving().line(), "run userdel etcd");
    }

    @Test
    void aUserOfAnotherServiceStays() throws Exception {
        host.answering("getent passwd etcd", "etcd:x:999:997:etcd (made by quorate):/:/usr/sbin/nologin\n")
                .answeringBeginning("sh -c", "events.service\n");

        assertThat(new RemoveUser(layout.node(), Account.DEFAULT, List.of()).inspect())
                .isEqualTo(StepState.done("etcd is also used by events.service, so it is not deleted"));
    }

    @Test
    void filesOfOtherFormsAreMovedAside() throws Exception {
        host.withFile(ENVIRONMENT, "ETCD_NAME=old", FileAccess.PUBLIC)
                .answering(
                        MemberStorage.giving(Path.of("/etc/default/etcd.parked-now"))
                                .line(),
                        "");
        Step step = new WriteNodeConfig(
                layout.node(), layout.configurationFile(), new OtherForms(List.of(ENVIRONMENT), "now"));

        assertThat(step.inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes())
                                .startsWith(
                                        new Change.KeepingChange(
                                                "rename /etc/default/etcd to /etc/default/etcd.parked-now",
                                                "old data",
                                                Path.of("/etc/default/etcd.parked-now")),
                                        Change.of(
                                                "chown -R root:root /etc/default/etcd.parked-now, so that only root can read it"),
                                        Change.added("name: etcd1")));
        step.apply();
        assertThat(step.inspect()).isEqualTo(StepState.done());
        assertThat(host.text(Path.of("/etc/default/etcd.parked-now"))).isEqualTo("ETCD_NAME=old");
    }

    @Test
    void howAMemberOnceJoinedMattersNoMoreOnceItHas() throws Exception {
        String written = layout.configurationFile().orElseThrow().content();
        host.withFile(CONFIGURATION, written.replace("state: new", "state: existing"), owned());

        assertThat(new WriteNodeConfig(joined().node(), joined().configurationFile(), OtherForms.NONE).inspect())
                .isEqualTo(StepState.done());
        assertThat(new WriteNodeConfig(layout.node(), layout.configurationFile(), OtherForms.NONE).inspect())
                .isInstanceOf(StepState.Needed.class);
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void membersThatJoinedLaterChangeNothingOfThoseThatWereThere(Form form) throws Exception {
        NodeLayout before = layout(form, "etcd1", "etcd2");
        NodeLayout now = layout(form, "etcd1", "etcd2", "etcd3");
        before.configurationFile().ifPresent(file -> host.withFile(file.path(), file.content(), owned()));
        host.withFile(UNIT, before.unit().rendered().content(), FileAccess.PUBLIC);

        assertThat(new WriteNodeConfig(now.node(), now.configurationFile(), OtherForms.NONE).inspect())
                .isEqualTo(StepState.done());
        var unit = new WantedFile(host, now.unit().rendered(), true, ContentComparison.LITERAL);
        assertThat(unit.judge(unit.find())).isEqualTo(StepState.done());
    }

    /** etcd makes the id of the cluster of it as it founds it, and never looks at it again. */
    @Test
    void anotherTokenChangesNothingOfAMemberThatJoined() throws Exception {
        String written = layout.configurationFile().orElseThrow().content();
        String older = written.replaceAll("(initial-cluster-token: ?).*", "$1 another");
        host.withFile(CONFIGURATION, older, owned());

        assertThat(older).isNotEqualTo(written);
        assertThat(new WriteNodeConfig(joined().node(), joined().configurationFile(), OtherForms.NONE).inspect())
                .isEqualTo(StepState.done());
        assertThat(new WriteNodeConfig(layout.node(), layout.configurationFile(), OtherForms.NONE).inspect())
                .isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aMemberThatJoinedIsNeverToldToFoundACluster() throws Exception {
        String written = layout.configurationFile().orElseThrow().content();
        String older = written.replace("state: new", "state: existing").replace("name: etcd1", "name: old");
        host.withFile(CONFIGURATION, older, owned());
        Step step = new WriteNodeConfig(joined().node(), joined().configurationFile(), OtherForms.NONE);

        assertThat(step.inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes())
                                .containsExactly(Change.removed("name: old"), Change.added("name: etcd1")));
        step.apply();

        assertThat(host.text(CONFIGURATION)).isEqualTo(written.replace("state: new", "state: existing"));
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }

    @Test
    void aUnitIsWrittenOnlyIfSystemdTakesIt() throws Exception {
        WriteUnit step = new WriteUnit(host, layout.unit(), false, ContentComparison.LITERAL);
        host.answering(step.verification().line(), 1, "", "etcd.service:9: Unknown key name 'Usr'\n");

        assertThatThrownBy(step::apply)
                .isInstanceOf(OperatorException.class)
                .hasMessage("systemd rejects /etc/systemd/system/etcd.service: etcd.service:9: Unknown key name 'Usr'");
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void aUnitThatIsWrittenButNotEnabledIsNotDone() throws Exception {
        WriteUnit step = new WriteUnit(host, layout.unit(), false, ContentComparison.LITERAL);
        host.withFile(UNIT, layout.unit().rendered().content(), FileAccess.PUBLIC);

        host.answering(step.shows().line(), shown("no", "disabled"));
        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "the unit is not enabled to start at boot", List.of("systemctl enable etcd.service")));
        host.answering(step.shows().line(), shown("yes", "enabled"));
        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "systemd has not loaded the unit yet", List.of("systemctl enable etcd.service")));
        host.answering(step.shows().line(), shown("no", "enabled"));
        assertThat(step.inspect()).isEqualTo(StepState.done("enabled"));
        host.answering(step.shows().line(), shown("no", "static"));
        assertThat(step.inspect()).as("a unit without [Install]").isInstanceOf(StepState.Done.class);
    }

    @Test
    void programsForAnotherMachineAreRefused(@TempDir Path here) throws Exception {
        host.withFacts(new HostFacts("Linux", "aarch64", "debian 12", "root"));

        assertThat(InstallBinaries.of(layout.node(), List.of(program(here))).inspect())
                .isEqualTo(StepState.blocked(
                        here.resolve("etcd") + " was built for amd64, but the host is arm64",
                        "provide a binary that was built for arm64"));
    }

    @Test
    void programsNotYetFetchedAreUnknown(@TempDir Path here) throws Exception {
        NodeProgram missing = new NodeProgram(
                new ProgramChoice(architecture -> here.resolve("none"), here),
                Path.of("/usr/local/bin/etcd"),
                FileAccess.PROGRAM);

        assertThat(InstallBinaries.of(layout.node(), List.of(missing)).inspect())
                .hasFieldOrPropertyWithValue("step", "fetch binaries");
    }

    @Test
    void aRunNamesTheProgramThatNoStepHasFetched(@TempDir Path here) {
        NodeProgram missing = new NodeProgram(
                new ProgramChoice(_ -> here.resolve("none"), here), Path.of("/usr/local/bin/etcd"), FileAccess.PROGRAM);
        Step install = InstallBinaries.of(layout.node(), List.of(missing));
        Plan plan = Plan.ofCommand("cluster upgrade", List.of(Stage.of(new PrepareProgram(install, install))));

        assertThatThrownBy(() -> new PlanRunner(Clock.systemUTC(), 1).run(plan, PlanListener.NONE))
                .hasMessageContaining(here.resolve("none") + " does not exist on this machine");
    }

    @Test
    void aProgramThatDiffersIsSentPacked(@TempDir Path here) throws Exception {
        NodeProgram program = program(here);
        Step step = InstallBinaries.of(layout.node(), List.of(program));
        host.withFile(program.target(), "old", FileAccess.PROGRAM)
                .answeringBeginning("sh -c 'export LC_ALL=C\nown=", "")
                .answering("/usr/local/bin/etcd --version", "etcd Version: 3.4.23\n")
                .answering(
                        InstallBinaries.receive(layout.node(), program, program.target())
                                .line(),
                        "");

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "binaries are missing or different",
                        List.of(
                                Change.of("upgrade etcd from 3.4.23 to "
                                        + layout.node().version()),
                                Change.file(Path.of("/usr/local/bin/etcd"), "(0755)"))));
        step.apply();
        assertThat(host.changes()).hasSize(1);
        try (Stream<Path> cached = Files.list(here.resolve("cache"))) {
            assertThat(cached.map(Path::toString))
                    .filteredOn(name -> name.endsWith(".gz"))
                    .hasSize(1);
        }
    }

    @Test
    void aProgramThatAnotherEtcdRunsIsNotReplaced(@TempDir Path here) throws Exception {
        NodeProgram program = program(here);
        host.withFile(program.target(), "old", FileAccess.PROGRAM)
                .answeringBeginning("sh -c", "0 etcd etcd-events.service\n");

        assertThat(InstallBinaries.of(layout.node(), List.of(program)).inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason())
                                .startsWith("/usr/local/bin/etcd is also used by etcd-events.service"));
    }

    @Test
    void onlyDirectoriesThatBecomeEmptyAreRemoved() throws Exception {
        host.answering("mountpoint -q /etc/etcd/pki", 1, "", "");
        host.withDirectory(Path.of("/etc/etcd"), FileAccess.PROGRAM)
                .withDirectory(Path.of("/etc/etcd/pki"), FileAccess.PROGRAM)
                .withFile(Path.of("/etc/etcd/pki/ca.crt"), "ca", FileAccess.PUBLIC)
                .withFile(Path.of("/etc/etcd/notes"), "mine", FileAccess.PUBLIC);
        Step step = new RemoveFiles(
                host,
                "files",
                List.of(Path.of("/etc/etcd/pki/ca.crt"), Path.of("/etc/etcd/none")),
                List.of(Path.of("/etc/etcd/pki"), Path.of("/etc/etcd")));

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "the files exist", List.of("delete /etc/etcd/pki/ca.crt", "delete /etc/etcd/pki")));
        step.apply();
        assertThat(step.inspect()).isEqualTo(StepState.done("none"));
        assertThat(host.text(Path.of("/etc/etcd/notes"))).isEqualTo("mine");
    }

    @Test
    void aServiceIsRemovedOnlyOnceItIsStopped() throws Exception {
        Step step = new RemoveService(host, ServiceSpec.DEFAULT);
        host.withFile(UNIT, "unit", FileAccess.PUBLIC).withService("etcd.service", ServiceStatus.State.RUNNING);

        assertThat(step.inspect())
                .isInstanceOfSatisfying(
                        StepState.UnknownUntil.class,
                        later -> assertThat(later.changes()).contains(Change.of("delete " + UNIT)));
        host.withService("etcd.service", ServiceStatus.State.STOPPED);
        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        UNIT + " exists",
                        List.of("systemctl disable etcd.service", "delete " + UNIT, "systemctl daemon-reload")));
    }

    private static String shown(String reload, String enabled) {
        return "LoadState=loaded\nUnitFileState=%s\nNeedDaemonReload=%s\nFragmentPath=%s\n"
                .formatted(enabled, reload, UNIT);
    }

    /** As little of a program as tells what machine it is for. */
    private static NodeProgram program(Path here) throws Exception {
        byte[] elf = new byte[64];
        elf[0] = 0x7f;
        elf[1] = 'E';
        elf[2] = 'L';
        elf[3] = 'F';
        elf[18] = 0x3e;
        Path file = Files.write(here.resolve("etcd"), elf);
        return new NodeProgram(
                new ProgramChoice(architecture -> file, here.resolve("cache")),
                Path.of("/usr/local/bin/etcd"),
                FileAccess.PROGRAM);
    }

    private FileAccess owned() {
        return FileAccess.PUBLIC.withOwner(layout.owner());
    }

    private NodeLayout layout() {
        NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
        ClusterSpec spec = ClusterSpec.of("demo", List.of(member, NodeSpec.of("etcd2", "10.0.0.2")));
        return new NodeLayout(spec, member, host, State.NEW, false);
    }

    /** The first of {@code members}, which has joined. */
    private NodeLayout layout(Form form, String... members) {
        List<NodeSpec> nodes = Stream.of(members)
                .map(name -> NodeSpec.of(name, "10.0.0." + name.charAt(4)))
                .toList();
        ConfigurationSpec defaults = ConfigurationSpec.DEFAULT;
        ConfigurationSpec configuration = new ConfigurationSpec(
                form,
                form.defaultFile(),
                defaults.dataDirectory(),
                defaults.ports(),
                defaults.listening(),
                defaults.advertising(),
                defaults.tls(),
                defaults.options());
        ClusterSpec plain = ClusterSpec.of("demo", nodes);
        ClusterSpec spec = new ClusterSpec(
                plain.name(),
                plain.token(),
                nodes,
                plain.etcd(),
                configuration,
                plain.service(),
                plain.certificates(),
                plain.ssh(),
                plain.firewall(),
                plain.profile());
        return new NodeLayout(spec, nodes.getFirst(), host, State.NEW, true);
    }

    private NodeLayout joined() {
        return new NodeLayout(layout.spec(), layout.member(), host, State.NEW, true);
    }

    @Test
    void missingAccountsAreReportedUnlessAStepCreatesThem() throws Exception {
        ClusterSpec spec = ClusterDocument.parse(Path.of("cluster.yaml"), """
                name: demo
                members: [{name: etcd1, address: 10.0.0.1}]
                etcd: {owner: "root:adm"}
                profile: {client: client, users: [etcd, ann, bob]}
                """).spec();
        host.answering("getent passwd ann", "ann:x:1000:1000::/:/bin/sh")
                .answering("getent passwd bob", 2, "", "")
                .answering("getent group adm", 2, "", "");
        var member = new NodeLayout(spec, spec.members().getFirst(), host, State.NEW, false);

        assertThat(CheckAccounts.of(List.of(member), true).steps().getFirst().inspect())
                .isEqualTo(
                        StepState.blocked(
                                "group adm does not exist; user bob does not exist",
                                "create the group adm, or change etcd.owner in the cluster file; create the user bob, or change profile.users in the cluster file"));
    }
}
