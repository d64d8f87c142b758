package dev.quorate.change.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.program.EtcdSource;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.TrialStart;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the members of a running cluster get new files, and what is left of a change that fails. */
class RollingFilesIT {

    private static final List<String> MEMBERS = List.of("etcd1", "etcd2", "etcd3");

    @TempDir
    static Path directory;

    @StartedCluster
    private static LocalCluster cluster;

    private ClusterSpec working;

    @BeforeEach
    void remember() {
        working = cluster.known().spec();
    }

    @AfterEach
    void forgetTheChange() {
        cluster.changed(_ -> working);
    }

    @Test
    void eachMemberGetsItsFilesRightBeforeItsOwnRestart() {
        set(Setting.SNAPSHOT_COUNT, "12345");
        List<Long> written = new ArrayList<>();

        TestRuns.change(cluster.operations(), cluster.known(), new ClusterUp(PlanOptions.NONE), new PlanListener() {
            @Override
            public void stepApplying(Step step) {
                if (step.isPausePoint()) {
                    written.add(configurations().stream()
                            .filter(text -> text.contains("12345"))
                            .count());
                }
            }
        });

        assertThat(written).containsExactly(0L, 1L, 2L);
        assertThat(configurations()).allMatch(text -> text.contains("12345"));
        assertThat(cluster.up().changes()).isZero();
        remember();
    }

    @Test
    void aNewBinaryIsOnAllHostsBeforeTheFirstRestartAndInUseOnNone() {
        List<Path> programs = MEMBERS.stream()
                .map(member -> cluster.layout(member).node().program().etcd())
                .toList();
        List<Path> uploads = MEMBERS.stream()
                .map(member -> EtcdSource.uploaded(cluster.layout(member)))
                .toList();
        List<Long> waiting = new ArrayList<>();
        cluster.running(EtcdBinaries.V3_5_OLD);

        TestRuns.change(cluster.operations(), cluster.known(), new ClusterUp(PlanOptions.NONE), new PlanListener() {
            @Override
            public void stepApplying(Step step) {
                if (step.isPausePoint() && waiting.isEmpty()) {
                    assertThat(programs)
                            .allSatisfy(program ->
                                    assertThat(program).hasSameBinaryContentAs(EtcdBinaries.etcd(EtcdBinaries.V3_5)));
                }
                if (step.isPausePoint()) {
                    waiting.add(uploads.stream().filter(Files::exists).count());
                }
            }
        });

        assertThat(waiting).containsExactly(3L, 2L, 1L);
        assertThat(uploads).noneMatch(Files::exists);
        assertThat(cluster.up().changes()).isZero();
        remember();
    }

    @Test
    void aPlanSaysIfThereIsNoWayBack() throws Exception {
        Node node = cluster.layout("etcd1").node();
        Step listed = new CheckStep() {
            @Override
            public StepLabel label() {
                return new StepLabel("install package", "etcd1");
            }

            @Override
            public StepState inspect() {
                return StepState.needed("another version", List.of("install it"));
            }
        };
        var restart = new RestartMember(
                node,
                List.of(() -> StepState.needed("outdated")),
                cluster.etcd(),
                ExpectedVotes.NONE,
                RestartRules.DEFAULT);

        assertThat(new SwitchMember("switch", "etcd1", List.of(listed), restart)
                        .inspect()
                        .toString())
                .contains("cannot undo");
        assertThat(new SwitchMember("switch", "etcd1", List.of(listed), new WayBack(restart, List::of))
                        .inspect()
                        .toString())
                .contains("install it")
                .doesNotContain("cannot undo");
    }

    @Test
    void aValueThatEtcdRefusesChangesNothing() throws Exception {
        List<String> files = configurations();
        List<Long> processes = processes();
        set(Setting.AUTH_TOKEN, "nonsense");

        assertThat(cluster.operations()
                        .preview()
                        .of(cluster.known(), new ClusterUp(PlanOptions.NONE))
                        .outcomes())
                .filteredOn(outcome -> outcome.step() instanceof TrialStart)
                .singleElement()
                .satisfies(outcome -> assertThat(outcome.before()).isInstanceOf(StepState.Needed.class));
        assertThatThrownBy(cluster::up).hasMessageContainingAll("exited in a trial start", "invalid auth options");

        assertThat(configurations()).isEqualTo(files);
        assertThat(processes()).isEqualTo(processes);
    }

    @Test
    void anOptionIsWrittenToTheClusterFileOnlyIfItsRolloutBegins() throws Exception {
        cluster.up();
        var program = new Program(directory).findingEtcd();
        Path file = cluster.known().clusterDirectory().file();
        String before = Files.readString(file);
        String command = "cluster up lab --option max-txn-ops=321";

        assertThat(program.scriptSucceeds(command + " --dry-run").output()).contains("max-txn-ops");
        assertThat(program.scriptFails("cluster up lab --option auth-token=nonsense --yes")
                        .text())
                .contains("trial start");
        assertThat(file).hasContent(before);

        Node down = cluster.layout("etcd3").node();
        down.services().stop(down.service());
        program.scriptSucceeds(command + " --yes");

        assertThat(file).content().contains("max-txn-ops: 321");
        assertThat(configurations()).allMatch(text -> text.contains("max-txn-ops: 321"));
        set(Setting.ofFlag("max-txn-ops").orElseThrow(), "321");
        // The earlier runs have written this file, which would now undo the option.
        Files.delete(cluster.known().document().file());
        remember();
        assertThat(cluster.up().changes()).isZero();
    }

    @Test
    void anOptionWhoseRestartIsRefusedIsNotWrittenToTheClusterFile(@TempDir Path other) throws Exception {
        try (LocalCluster single = LocalCluster.of(other, 1)) {
            single.up();

            assertThat(new Program(other)
                            .findingEtcd()
                            .scriptFails("cluster up lab --option max-txn-ops=321 --yes")
                            .text())
                    .contains("--allow-outage");

            assertThat(single.known().clusterDirectory().file())
                    .hasContent(single.known().document().text());
        }
    }

    @Test
    void aMemberThatDoesNotStartGetsItsFilesBack() throws Exception {
        List<String> files = configurations();
        String address = cluster.known().member("etcd1").address();

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(address))) {
            set(Setting.LISTEN_CLIENT_HTTP_URLS, "https://%s:%d".formatted(address, taken.getLocalPort()));
            assertThatThrownBy(cluster::up)
                    .hasMessageContainingAll("address already in use", "put back the previous", "is serving again");
        }

        assertThat(configurations()).isEqualTo(files);
        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
        forgetTheChange();
        assertThat(cluster.up().changes()).isZero();
    }

    @Test
    void aMemberThatDoesNotStartAtOtherPortsReturnsToItsOwn() throws Exception {
        String address = cluster.known().member("etcd1").address();
        List<Member> members = cluster.state().listed();

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(address))) {
            set(Setting.LISTEN_CLIENT_HTTP_URLS, "https://%s:%d".formatted(address, taken.getLocalPort()));
            cluster.changed(spec ->
                    spec.withConfiguration(spec.configuration().withPorts(ConfigurationSpec.Ports.of(3379, 3380))));
            assertThatThrownBy(cluster::up)
                    .hasMessageContainingAll("at the new address", "put back the previous", "is serving again");
        }

        forgetTheChange();
        assertThat(cluster.state().listed()).containsExactlyInAnyOrderElementsOf(members);
        assertThat(cluster.up().changes()).isZero();
    }

    @Test
    void filesKeptByAnInterruptedRunArePutBackByTheNext() throws Exception {
        Node node = cluster.layout("etcd2").node();
        Path file = node.configuration().file();
        Path added = file.resolveSibling("added");
        String before = Files.readString(file);
        WayBack wayBack = new WayBack(restart(node, cluster), () -> List.of(file, added));

        assertThatThrownBy(() -> wayBack.around(() -> {
                    node.files().write(file, new byte[] {'?'}, FileAccess.PRIVATE);
                    node.files().write(added, new byte[0], FileAccess.PRIVATE);
                    throw new InterruptedException();
                }))
                .isInstanceOf(InterruptedException.class);
        assertThatThrownBy(() -> wayBack.around(() -> {
                    throw OperatorException.of(ExitCode.ERROR, "refused");
                }))
                .hasMessage(
                        "refused\nQuorate put back the previous %s, and removed the new %s. etcd2 was not restarted.",
                        file, added);

        assertThat(file).hasContent(before);
        assertThat(node.files().list(file.resolveSibling(""))).noneMatch(name -> name.matches("added|.*previous"));
        assertThat(cluster.up().changes()).isZero();
    }

    @Test
    void anOlderBinaryIsNotPutBackOnceTheDataHasTheNewVersion(@TempDir Path other) throws Exception {
        try (LocalCluster single = LocalCluster.of(other, 1)) {
            single.up();
            Node node = single.running(EtcdBinaries.V3_6).layout("etcd1").node();
            Path program = node.program().etcd();
            RestartMember restart = restart(node, single);

            assertThatThrownBy(() -> new WayBack(restart, () -> List.of(program)).around(() -> {
                        node.files().link(EtcdBinaries.etcd(EtcdBinaries.V3_6), program);
                        restart.apply();
                        Waits.await("the new storage version")
                                .until(() -> single.state()
                                        .statuses()
                                        .allMatch(status ->
                                                status.storage().version().startsWith("3.6")));
                        node.services().stop(node.service());
                        throw OperatorException.of(ExitCode.ERROR, "etcd exited");
                    }))
                    .hasMessageContaining("not put back, because the data already has version 3.6");

            assertThat(program).hasSameBinaryContentAs(EtcdBinaries.etcd(EtcdBinaries.V3_6));
        }
    }

    private static RestartMember restart(Node node, LocalCluster of) {
        return new RestartMember(node, List.of(), of.etcd(), ExpectedVotes.NONE, RestartRules.allowing(true));
    }

    private static void set(Setting setting, String value) {
        cluster.changed(spec -> {
            ConfigurationSpec old = spec.configuration();
            Map<Setting, String> options = new TreeMap<>(old.options());
            options.put(setting, value);
            return spec.withConfiguration(old.withOptions(options));
        });
    }

    private static List<String> configurations() {
        return MEMBERS.stream()
                .map(member -> Assertions.contentOf(
                        cluster.layout(member).node().configuration().file().toFile()))
                .toList();
    }

    private static List<Long> processes() throws InterruptedException {
        List<Long> processes = new ArrayList<>();
        for (String member : MEMBERS) {
            processes.add(cluster.layout(member)
                    .node()
                    .status()
                    .process()
                    .orElseThrow()
                    .pid());
        }
        return processes;
    }
}
