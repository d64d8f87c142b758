package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.restart.SystemdReload;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * What {@code cluster up}, {@code restart} and {@code down} do to a cluster that runs and has to go on running. The cluster
 * begins with three members of an older etcd and every test leaves it to the next.
 */
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LivingClusterE2E {

    private static final String RESTART = "restart member";
    private static final String FIRST_THREE = "etcd1 etcd2 etcd3";
    private static final String ALL_FOUR = "etcd1 etcd2 etcd3 etcd4";

    @TempDir
    private static Path home;

    private static TestHosts hosts;

    @BeforeAll
    static void found() {
        hosts = TestHosts.fresh(4);
        up(spec(FIRST_THREE, EtcdBinaries.V3_5_OLD));
    }

    @Test
    @Order(1)
    void anotherProgramIsInEffectOnceEachMemberWasRestartedFollowersFirstAndLeaderLast() throws Exception {
        ClusterSpec newer = spec(FIRST_THREE, EtcdBinaries.V3_5);
        String leader = leader(newer);
        assertThat(restarted(inspect(newer))).hasSize(3).last().isEqualTo(leader);

        RecordedSteps run = up(newer);

        assertThat(run.changed(RESTART)).as("%s", run).hasSize(3).last().isEqualTo(leader);
        assertThat(state(newer).members())
                .allSatisfy(member ->
                        assertThat(member.status().orElseThrow().version()).isEqualTo(EtcdBinaries.V3_5));
        assertThat(leader(newer)).isNotEqualTo(leader);
        assertThat(up(newer).changes()).isZero();
    }

    @Test
    @Order(2)
    void whatOthersAddToAUnitIsToldAndTheMemberRestartedForIt() throws Exception {
        ClusterSpec spec = spec(FIRST_THREE, EtcdBinaries.V3_5);
        hosts.run(
                "etcd2",
                "sh",
                "-c",
                "sleep 1; mkdir -p /etc/systemd/system/etcd.service.d;"
                        + " printf '[Service]\\nLimitNOFILE=4000\\n' >/etc/systemd/system/etcd.service.d/limit.conf");

        RecordedSteps run = up(spec);

        assertThat(run.changed(RESTART)).as("%s", run).containsExactly("etcd2");
        assertThat(hosts.run("etcd2", "sh", "-c", "grep 'Max open files' /proc/$(pgrep -x etcd)/limits"))
                .contains("4000");
        PlanReport after = inspect(spec);
        assertThat(after.settled()).isTrue();
        assertThat(after.outcomes())
                .anySatisfy(outcome -> assertThat(outcome.before())
                        .isEqualTo(StepState.leaving(
                                "enabled",
                                List.of(
                                        "/etc/systemd/system/etcd.service.d/limit.conf overrides settings of etcd.service and is"
                                                + " not part of the cluster file. To keep these settings, add them to the cluster file. Then"
                                                + " delete this file"))));
    }

    @Test
    @Order(3)
    void theMemberIsRestartedAgainWhenTheDirectoryOfWhatWasAddedIsGone() throws Exception {
        ClusterSpec spec = spec(FIRST_THREE, EtcdBinaries.V3_5);
        hosts.run("etcd2", "sh", "-c", "sleep 1; rm -r /etc/systemd/system/etcd.service.d");

        RecordedSteps run = up(spec);

        assertThat(run.changed(RESTART)).as("%s", run).containsExactly("etcd2");
        assertThat(hosts.run("etcd2", "sh", "-c", "grep 'Max open files' /proc/$(pgrep -x etcd)/limits"))
                .doesNotContain("4000");
        assertThat(up(spec).changes()).isZero();
    }

    /** On etcd1, another command reloads systemd before the run. On etcd3, somebody else does so during the run. */
    @Test
    @Order(4)
    void aReloadOfSystemdDoesNotHideARemovedDropIn() throws Exception {
        ClusterSpec spec = spec(FIRST_THREE, EtcdBinaries.V3_5);
        String dropIn = "/etc/systemd/system/etcd.service.d/limit.conf";
        for (String host : List.of("etcd1", "etcd3")) {
            hosts.run(
                    host,
                    "sh",
                    "-ec",
                    "printf '[Service]\\nLimitNOFILE=4000\\n' >$0; systemctl daemon-reload; systemctl restart etcd; rm $0",
                    dropIn);
        }
        build().access().withRecords(TestClusters.known(home, spec), records -> {
            SystemdReload.on(records.members().getFirst());
            return records;
        });
        RecordedSteps run = new RecordedSteps();
        PlanListener reloading = new PlanListener() {
            @Override
            public void stepFinished(StepOutcome outcome) {
                if (outcome.step().label().equals(new StepLabel("check preconditions", "etcd3"))) {
                    hosts.run("etcd3", "systemctl", "daemon-reload");
                }
            }
        };
        Waits.await("all members").until(() -> state(spec).votes().healthy() == 3);

        TestRuns.change(build(), TestClusters.known(home, spec), new ClusterUp(PlanOptions.NONE), run.and(reloading));

        assertThat(run.changed(RESTART)).as("%s", run).containsExactlyInAnyOrder("etcd1", "etcd3");
        assertThat(up(spec).changes()).isZero();
    }

    @Test
    @Order(4)
    void aMemberThatIsTakenOutOfTheFileAloneIsTold() throws Exception {
        ClusterSpec two = spec("etcd1 etcd2", EtcdBinaries.V3_5);

        assertThat(inspect(two).outcomes())
                .filteredOn(outcome -> outcome.step().title().equals("check members"))
                .singleElement()
                .satisfies(
                        outcome -> assertThat(outcome.before())
                                .isEqualTo(
                                        StepState.leaving(
                                                "",
                                                List.of(
                                                        "etcd3 is a member, but is not in the cluster file. To remove it, add it to the file again"
                                                                + " and run 'cluster down --member etcd3'. If its host no longer exists, run 'member remove etcd3'"))));
    }

    @Test
    @Order(5)
    void whatAConsoleThatWasKilledOwesIsFoundByTheNext() throws Exception {
        ClusterSpec spec = spec(FIRST_THREE, EtcdBinaries.V3_5);
        hosts.run("etcd2", "sh", "-c", "sleep 1; touch /etc/etcd/etcd.conf.yml");
        Map<String, String> before = processes();

        RecordedSteps run = up(spec);

        assertThat(run.changed(RESTART)).as("%s", run).containsExactly("etcd2");
        assertThat(processes())
                .doesNotContainEntry("etcd2", before.get("etcd2"))
                .containsEntry("etcd1", before.get("etcd1"));
        assertThat(up(spec).changes()).isZero();
    }

    @Test
    @Order(6)
    void aRestartThatWouldCostTheQuorumIsRefusedAndOneOfAMemberThatIsDownIsNot() throws Exception {
        ClusterSpec spec = spec(FIRST_THREE, EtcdBinaries.V3_5);
        hosts.run("etcd3", "systemctl", "stop", "etcd");
        Map<String, String> before = processes();

        assertThatThrownBy(() -> restart(spec, "etcd1"))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(
                        "no quorum without this member: 1 of 3 voting members would be healthy, and 2 are required");
        assertThat(processes()).isEqualTo(before);

        assertThat(restart(spec, "etcd1", "etcd3").changed(RESTART)).containsExactly("etcd3", "etcd1");
        assertThat(state(spec).votes().healthy()).isEqualTo(3);
    }

    @Test
    @Order(7)
    void aNewcomerJoinsWhateverTheRunBreaksOffAtAndNoOtherMemberIsTouched() throws Exception {
        ClusterSpec spec = spec(ALL_FOUR, EtcdBinaries.V3_5);
        Map<String, String> before = processes();
        String configuration = hosts.run("etcd1", "cat", "/etc/etcd/etcd.conf.yml");
        List<String> steps = new ArrayList<>();

        while (brokenOff(spec, steps)) {
            assertThat(steps).hasSizeLessThan(30);
        }

        assertThat(steps)
                .containsSubsequence(
                        "issue certificates",
                        "distribute certificates",
                        "add member",
                        "write node configuration",
                        "write unit",
                        "start member",
                        "promote member")
                .doesNotContain(RESTART);
        assertThat(state(spec).votes().healthy()).isEqualTo(4);
        assertThat(processes()).containsAllEntriesOf(before);
        assertThat(hosts.run("etcd1", "cat", "/etc/etcd/etcd.conf.yml")).isEqualTo(configuration);
        assertThat(hosts.run("etcd4", "cat", "/etc/etcd/etcd.conf.yml")).contains("initial-cluster-state: existing");
        assertThat(namesOnCertificate("etcd1")).contains(hosts.address("etcd4"));
        assertThat(up(spec).changes()).isZero();
    }

    @Test
    @Order(8)
    void aMemberTakenOffComesBackAsANewcomerWithItsOldDataAside() throws Exception {
        ClusterSpec spec = spec(ALL_FOUR, EtcdBinaries.V3_5);
        long id = member(spec, "etcd2").id();
        NodeSpec leaving = spec.member("etcd2").orElseThrow();

        TestRuns.change(
                build(),
                TestClusters.known(home, spec),
                new ClusterDown(spec, Optional.of(leaving), false, LocalCluster::save, _ -> {}),
                PlanListener.NONE);
        assertThat(state(spec).votes().voters()).isEqualTo(3);
        RecordedSteps run = up(spec);

        assertThat(run.changed("promote member")).containsExactly("etcd2");
        assertThat(run.changed(RESTART)).as("%s", run).isEmpty();
        assertThat(member(spec, "etcd2").id()).isNotEqualTo(id);
        assertThat(state(spec).votes().healthy()).isEqualTo(4);
        assertThat(hosts.run("etcd2", "sh", "-c", "ls -d /var/lib/etcd.parked-*/member"))
                .contains("/member");
        assertThat(up(spec).changes()).isZero();
    }

    /** Ends the run as soon as a step has changed something; whether one has. */
    private static boolean brokenOff(ClusterSpec spec, List<String> steps) {
        class BrokenOff extends RuntimeException {
            private static final long serialVersionUID = 1;
        }
        PlanListener breaking = new PlanListener() {
            @Override
            public void stepFinished(StepOutcome outcome) {
                if (outcome.changed()) {
                    steps.add(outcome.step().title());
                    throw new BrokenOff();
                }
            }
        };
        try {
            TestRuns.change(build(), TestClusters.known(home, spec), new ClusterUp(PlanOptions.NONE), breaking);
            return false;
        } catch (BrokenOff e) {
            return true;
        }
    }

    private static ClusterSpec spec(String members, String version) {
        Path binaries = EtcdBinaries.etcd(version).getParent();
        CertificatesSpec defaults = CertificatesSpec.DEFAULT;
        ClusterSpec spec = TestClusters.spec("living", hosts, List.of(members.split(" ")));
        EtcdSpec etcd = spec.etcd()
                .withSource(new EtcdSpec.Source.File(binaries))
                .withVersion(dev.quorate.adapter.etcd.EtcdVersion.parse(version).orElseThrow());
        CertificatesSpec certificates = new CertificatesSpec(
                IssueMode.SHARED_NAMES,
                defaults.authority(),
                defaults.sharedName(),
                defaults.names(),
                defaults.clients(),
                defaults.roles(),
                defaults.directory(),
                Optional.empty());
        return new ClusterSpec(
                spec.name(),
                spec.token(),
                spec.members(),
                etcd,
                spec.configuration(),
                spec.service(),
                certificates,
                spec.ssh(),
                spec.firewall(),
                spec.profile());
    }

    private static OperationRunner build() {
        return TestClusters.build(home, SshQuestions.nobody());
    }

    private static PlanReport inspect(ClusterSpec spec) {
        return build().preview().of(TestClusters.known(home, spec), new ClusterUp(PlanOptions.NONE));
    }

    private static List<String> restarted(PlanReport report) {
        return report.outcomes().stream()
                .filter(outcome -> outcome.step().title().equals(RESTART))
                .map(outcome -> outcome.step().target())
                .toList();
    }

    private static RecordedSteps up(ClusterSpec spec) {
        RecordedSteps recorded = new RecordedSteps();
        TestRuns.change(build(), TestClusters.known(home, spec), new ClusterUp(PlanOptions.NONE), recorded);
        return recorded;
    }

    private static RecordedSteps restart(ClusterSpec spec, String... members) {
        RecordedSteps recorded = new RecordedSteps();
        TestRuns.change(
                build(),
                TestClusters.known(home, spec),
                new RestartMembers(Set.of(members), RestartRules.DEFAULT),
                recorded);
        return recorded;
    }

    private static ClusterState state(ClusterSpec spec) throws InterruptedException {
        try (EtcdClient client =
                new GrpcClients().connect(build().access().connection(TestClusters.known(home, spec)))) {
            return (ClusterState) ClusterProbe.probe(client, Duration.ofSeconds(10));
        }
    }

    private static String leader(ClusterSpec spec) throws InterruptedException {
        return state(spec).leader().orElseThrow().name();
    }

    private static Member member(ClusterSpec spec, String name) throws InterruptedException {
        return state(spec).members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow()
                .member();
    }

    /** The process of each of the first three members. */
    private static Map<String, String> processes() {
        Map<String, String> processes = new LinkedHashMap<>();
        for (String name : FIRST_THREE.split(" ")) {
            processes.put(
                    name,
                    hosts.run(name, "systemctl", "show", "-p", "MainPID", "--value", "etcd")
                            .strip());
        }
        return processes;
    }

    private static String namesOnCertificate(String host) {
        return hosts.run(host, "openssl", "x509", "-in", "/etc/etcd/pki/etcd.crt", "-noout", "-ext", "subjectAltName");
    }
}
