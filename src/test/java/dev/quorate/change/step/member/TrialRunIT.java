package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.TrialProgram;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestNode;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every release accepts a trial start in every form, next to a member that uses the same ports and files. */
class TrialRunIT {

    @TempDir
    static Path directory;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LocalCluster.of(directory, 1);
        cluster.up();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static Stream<Arguments> releasesAndForms() {
        return Stream.of(EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7)
                .flatMap(version -> Stream.of(ConfigurationForm.values()).map(form -> Arguments.of(version, form)));
    }

    @ParameterizedTest
    @MethodSource("releasesAndForms")
    void etcdJudgesTheSettings(String version, ConfigurationForm form) throws Exception {
        Path log = directory.resolve("member.log");
        Map<Setting, String> good = Map.of(
                Setting.LOGGER,
                "zap",
                Setting.LOG_LEVEL,
                "error",
                Setting.LOG_OUTPUTS,
                log.toString(),
                Setting.LISTEN_METRICS_URLS,
                "http://" + cluster.known().member("etcd1").address() + ":2379");

        assertThat(trial(version, form, good)).isEqualTo(new TrialRun.Result.Started());
        assertThat(log).doesNotExist();
        assertThat(trial(version, form, Map.of(Setting.AUTH_TOKEN, "nonsense")))
                .isInstanceOfSatisfying(
                        TrialRun.Result.Exited.class,
                        exited -> assertThat(exited.reason()).contains("invalid auth options"));
        assertThat(cluster.state().votes().healthy()).isOne();
    }

    @Test
    void certificatesThatAreNotOnTheHostYetAreTriedAsCopies() throws Exception {
        Node real = cluster.layout("etcd1").node();
        Path future = directory.resolve("future.key");
        Node node = real.with(real.settings().with(Setting.KEY_FILE, future));
        var key = new NodeFile(real.settings().path(Setting.KEY_FILE).orElseThrow(), future, FileAccess.PRIVATE);

        assertThat(new TrialRun(node, real.program().etcd(), List.of()).run())
                .isInstanceOf(TrialRun.Result.Exited.class);
        assertThat(new TrialRun(node, real.program().etcd(), List.of(key)).run())
                .isEqualTo(new TrialRun.Result.Started());
        assertThat(future).doesNotExist();
    }

    @Test
    void aFailureThatTheFormerSettingsShareRefusesNothing() throws Exception {
        NodeLayout layout = cluster.layout("etcd1");
        Node former = layout.node().with(layout.node().settings().with(Setting.AUTH_TOKEN, "nonsense"));
        var program = new TrialProgram.OnHost(directory.resolve("missing"));
        Step trial = new TrialStart(
                "lab",
                () -> Optional.of(new TrialStart.Candidate(layout.after(Optional.of(former)), program, List.of())));

        trial.apply();

        assertThat(trial.inspect())
                .isInstanceOfSatisfying(
                        StepState.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .contains("were not tried", "missing"));
    }

    private static TrialRun.Result trial(String version, ConfigurationForm form, Map<Setting, String> options)
            throws InterruptedException {
        Node real = cluster.layout("etcd1").node();
        var program = new InstalledEtcd(
                EtcdBinaries.etcd(version), EtcdVersion.parse(version).orElseThrow());
        var configuration = new Node.Configuration(
                form, real.configuration().file(), real.settings().withAll(options));
        Node node =
                TestNode.of(real.name(), real.host(), real.definition(), program, configuration, real.owner(), true);
        return new TrialRun(node, program.etcd(), List.of()).run();
    }
}
