package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SafeDefaults;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.Example;
import dev.quorate.testing.FakeInvocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterFileCommandsTest {

    @TempDir
    private Path home;

    private ClusterConsole console;

    @BeforeEach
    void open() {
        console = new ClusterConsole(home);
    }

    @Test
    void initWritesAFileOfFlagsThatOnlyItsOwnerReads() throws Exception {
        FakeInvocation invocation = console.run(
                "cluster",
                "init",
                "prod",
                "--member",
                "a=10.0.0.1",
                "--member",
                "b=10.0.0.2@203.0.113.2",
                "--member",
                "c=fd00::3",
                "--etcd-version",
                "3.5.16",
                "--ssh-user",
                "ann");

        ClusterSpec spec = ClusterFile.load(console.file("prod"));
        assertThat(spec.token()).isEqualTo(ClusterConsole.TOKEN);
        assertThat(spec.members())
                .containsExactly(
                        NodeSpec.of("a", "10.0.0.1"),
                        NodeSpec.of("b", "10.0.0.2").withHost(Optional.of("203.0.113.2")),
                        NodeSpec.of("c", "fd00::3"));
        assertThat(spec.etcd().version()).hasToString("3.5.16");
        assertThat(spec.ssh().user()).contains("ann");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(console.file("prod"))))
                .isEqualTo("rw-------");
        assertThat(invocation.notes().getFirst()).isEqualTo("wrote " + console.file("prod"));
    }

    @Test
    void initSavesTheAbsolutePathOfAnSshKeyThatExists() throws Exception {
        Path key = home.resolve("key");
        String[] words = {
            "cluster",
            "init",
            "prod",
            "--member",
            "a=10.0.0.1",
            "--identity",
            Path.of("").toAbsolutePath().relativize(key).toString()
        };
        assertThatThrownBy(() -> console.run(words)).hasMessage("cannot read the SSH key " + key);
        assertThat(console.file("prod")).doesNotExist();

        Files.createFile(key);
        console.run(words);

        assertThat(ClusterFile.load(console.file("prod")).ssh().identities()).containsExactly(key);
    }

    @Test
    void initAsksAPersonForNameAndMembers() throws Exception {
        FakeInvocation invocation = console.prepare("cluster", "init")
                .atTerminal()
                .typing(
                        "",
                        "| etcd1 | 10.0.0.1 |",
                        "nonsense",
                        "etcd2 10.0.0.2 host2",
                        "etcd2 10.0.0.9",
                        "etcd3,10.0.0.3",
                        "");

        console.run(invocation);

        assertThat(ClusterFile.load(console.file("prod")).members())
                .extracting(NodeSpec::name)
                .containsExactly("etcd1", "etcd2", "etcd3");
        assertThat(invocation.notes())
                .contains(
                        "\"nonsense\" does not have the form \"NAME ADDRESS [HOST]\"",
                        "member etcd2 with address 10.0.0.2 was already entered; each member needs a unique name"
                                + " and a unique address");
    }

    @ParameterizedTest
    @EnumSource
    void initLikeAnExampleKeepsAllItsSettingsButAnOldRelease(Example example) throws Exception {
        ClusterSpec wanted = example.spec().named("mine").withToken(ClusterConsole.TOKEN);
        boolean ofADistribution = wanted.etcd().source() instanceof EtcdSpec.Source.Package;

        console.run("cluster", "init", "mine", "--like", example.word());

        assertThat(ClusterFile.load(console.file("mine")))
                .isEqualTo(
                        ofADistribution
                                ? wanted
                                : wanted.withEtcd(wanted.etcd().withVersion(new EtcdVersion(3, 7, 5))));
    }

    @Test
    void initReplacesNothingUnasked() throws Exception {
        console.run("cluster", "init", "prod", "--like", "000");
        byte[] before = Files.readAllBytes(console.file("prod"));

        assertThatThrownBy(() -> console.run("cluster", "init", "prod", "--like", "001"))
                .hasMessage(console.file("prod") + " already exists");
        assertThat(Files.readAllBytes(console.file("prod"))).isEqualTo(before);

        console.run("cluster", "init", "prod", "--like", "001", "--force");
        assertThat(console.file("prod").resolveSibling("cluster.yaml.before")).hasBinaryContent(before);
    }

    @Test
    void initPrintsWhereItIsToldTo() throws Exception {
        FakeInvocation invocation = console.run("cluster", "init", "prod", "--like", "004", "--print");
        String file = console.file("prod").toString();

        assertThat(invocation.written()).startsWith("# The cluster prod.\n").contains("form: flags");
        assertThat(invocation.notes()).noneMatch(note -> note.contains(file));
        assertThat(console.file("prod")).doesNotExist();
    }

    @Test
    void initOnADryRunWritesNothing() throws Exception {
        console.run(console.prepare("cluster", "init", "prod", "--like", "004").asDryRun());

        assertThat(console.file("prod")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd1", "=10.0.0.1", "etcd1=", "a=b c", "a=10.0.0.1@"})
    void initRefusesWhatIsNoMember(String member) {
        assertThatThrownBy(() -> console.run("cluster", "init", "prod", "--member", member))
                .hasMessage("invalid member \"" + member + "\"");
    }

    @Test
    void initSaysInAScriptWhatItLacks() {
        assertThatThrownBy(() -> console.run("cluster", "init")).hasMessage("the new cluster has no name");
        assertThatThrownBy(() -> console.run("cluster", "init", "prod")).hasMessage("the new cluster has no members");
        assertThatThrownBy(() -> console.run("cluster", "init", "../x", "--like", "000"))
                .hasMessage("\"../x\" is not a valid cluster name");
    }

    @Test
    void lintSaysWhereLikeACompilerAndFailsOnFaults() throws Exception {
        Path file =
                Files.writeString(home.resolve("bad.yaml"), "name: x\nmembers:\n  - name: a\n    adress: 10.0.0.1\n");
        FakeInvocation invocation = console.prepare("cluster", "lint", "--file", file.toString());

        assertThatThrownBy(() -> console.run(invocation)).hasMessage("2 findings in " + file + " must be fixed");

        assertThat(invocation.written()).isEqualTo("""
            FILE:3:5: blocker: members[0].address is missing; add the address of the member, such as "address: 10.0.0.1"
            FILE:4:5: blocker: unknown setting members[0].adress; did you mean address?
            """.replace("FILE", file.toString()));
    }

    @Test
    void lintIsContentWithWarnings() throws Exception {
        console.run("cluster", "init", "prod", "--like", "003");

        FakeInvocation invocation = console.run(console.prepare(OutputFormat.JSON, "cluster", "lint", "prod"));

        assertThat(invocation.written()).contains("\"severity\":\"warning\",\"line\":8,\"column\":1");
    }

    @Test
    void theOnlyClusterIsMeantUnlessAnotherIsNamed() throws Exception {
        console.run(
                "cluster", "init", "one", "--member", "a=10.0.0.1", "--member", "b=10.0.0.2", "--member", "c=10.0.0.3");
        assertThat(console.run("cluster", "lint").written()).contains("no problems found");

        console.run("cluster", "init", "two", "--like", "001");
        assertThatThrownBy(() -> console.run("cluster", "lint")).hasMessage("no cluster is selected");
        assertThatThrownBy(() -> console.run("cluster", "lint", "three"))
                .hasMessage("there is no cluster file for \"three\"");
    }

    @Test
    void listCountsFaultsOfFilesThatHaveThem() throws Exception {
        console.run("cluster", "init", "one", "--like", "000");
        Files.writeString(console.file("one"), "nam: x\n");

        assertThat(console.run("cluster", "list").written()).startsWith("one, 0, 3.5.30, , 3, ");
    }

    @Test
    void showsTheConfigurationOfAMemberAsItWillBeWritten() throws Exception {
        console.run("cluster", "init", "prod", "--like", "000");

        FakeInvocation invocation = console.run("cluster", "show", "prod", "--member", "node-2");

        assertThat(invocation.written().lines())
                .contains(
                        "ETCD_NAME=node-2",
                        "ETCD_INITIAL_CLUSTER="
                                + "node-1=https://10.1.1.1:2380,node-2=https://10.1.1.2:2380,node-3=https://10.1.1.3:2380",
                        "ETCD_LISTEN_CLIENT_URLS=https://10.1.1.2:2379,https://127.0.0.1:2379",
                        "ETCD_CERT_FILE=/etc/etcd/server.crt");
        assertThatThrownBy(() -> console.run("cluster", "show", "prod", "--member", "node-9"))
                .hasMessage("no member named \"node-9\"");
    }

    @Test
    void quorumTableIsTheKnownOne() throws Exception {
        assertThat(console.run("quorum", "table").written().lines())
                .containsExactlyElementsOf(List.of(
                        "1, 1, 0", "2, 2, 0", "3, 2, 1", "4, 3, 1", "5, 3, 2", "6, 4, 2", "7, 4, 3", "8, 5, 3",
                        "9, 5, 4"));
        assertThat(console.run("quorum", "table", "--up-to", "1").written()).isEqualTo("1, 1, 0\n");
    }

    @ParameterizedTest
    @CsvSource({"3.4.23, YAML", "3.5.14, FLAGS", "3.5.16, YAML", "3.6.16, YAML", "3.7.5, YAML"})
    void initAllowsOnlyTheCertificatesOfMembersAsPeers(String version, ConfigurationSpec.Form form) throws Exception {
        FakeInvocation init =
                console.run("cluster", "init", "prod", "--member", "a=10.0.0.1", "--etcd-version", version);

        ClusterSpec spec = new SafeDefaults(ClusterFile.load(console.file("prod"))).applied();
        assertThat(init.notes()).noneMatch(note -> note.contains("blocker"));
        assertThat(spec.configuration().form()).isEqualTo(form);
        assertThat(ClusterAuthority.ofClients(spec).requests())
                .filteredOn(
                        request -> !AllowedPeers.facingClients(spec).getFirst().admits(request))
                .extracting(CertificateRequest::name)
                .containsExactly("client");
    }
}
