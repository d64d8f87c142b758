package dev.quorate.feature.admin.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script runs here, with a stand-in for etcdutl that says what etcdutl 3.5 says. */
class CheckV2DataTest {

    @TempDir
    private Path directory;

    private Path data;
    private Path tool;

    @BeforeEach
    void createData() throws IOException {
        data = directory.resolve("etcd");
        tool = directory.resolve("etcdutl");
        Files.createDirectories(data.resolve("member/snap"));
        Files.createDirectories(data.resolve("member/wal"));
        Files.writeString(data.resolve("member/snap/1.snap"), "v2");
        Files.writeString(data.resolve("member/wal/0.wal"), "log");
    }

    @Test
    void acceptsDataWithoutContentOfTheV2Api() throws Exception {
        etcdutl("echo 'No custom content found in v2store.'");

        assertThat(check("").inspect()).isEqualTo(StepState.done("no v2 API data found"));
    }

    @Test
    void refusesDataThatEtcd36DoesNotStartWith() throws Exception {
        etcdutl("cat \"$4/member/snap/1.snap\" \"$4/member/wal/0.wal\" || exit 2\n"
                + "echo 'Error: detected custom content in v2store' >&2; exit 1");

        assertThat(check("").inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason())
                                .isEqualTo("the member has v2 API data, and etcd 3.6 does not start with such data"));
        assertThat(check("").inspect().toString()).contains("snapshot-count=1").doesNotContain("v2-deprecation");
        try (var left = Files.list(directory)) {
            assertThat(left).containsExactlyInAnyOrder(data, tool);
        }
    }

    @Test
    void leavesItToAnOperatorWhoSwitchedTheCheckOff() throws Exception {
        etcdutl("echo 'Error: detected custom content in v2store' >&2; exit 1");

        assertThat(check("write-only-skip-check").inspect()).isEqualTo(StepState.done());
    }

    @Test
    void warnsIfEtcdutlIsMissing() throws Exception {
        assertThat(check("").inspect())
                .isInstanceOfSatisfying(
                        StepState.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .contains(
                                        "could not check for v2 API data", "etcdutl check v2store --data-dir " + data));
    }

    private void etcdutl(String check) throws IOException {
        Files.writeString(tool, "#!/bin/sh\n[ \"$3\" = --help ] && exit\n" + check + "\n");
        assertThat(tool.toFile().setExecutable(true)).isTrue();
    }

    private CheckV2Data check(String deprecation) {
        NodeSettings settings = NodeSettings.NONE.with(Setting.DATA_DIR, data);
        Setting option = Setting.ofFlag("v2-deprecation").orElseThrow();
        Node node = TestNode.of(
                "etcd1",
                new LocalHost("etcd1", new Supervisor(Map.of(), Sleeper.real())),
                ServiceSpec.PROCESSES,
                new InstalledEtcd(directory.resolve("none"), new EtcdVersion(3, 6, 16)),
                new Node.Configuration(
                        ConfigurationForm.YAML_FILE,
                        directory.resolve("etcd.yaml"),
                        deprecation.isEmpty() ? settings : settings.with(option, deprecation)),
                Optional.empty(),
                true);
        return new CheckV2Data(node, tool);
    }
}
