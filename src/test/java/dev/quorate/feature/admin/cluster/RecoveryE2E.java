package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.kernel.plan.Obstacles;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Advertising;
import dev.quorate.model.spec.ConfigurationSpec.By;
import dev.quorate.model.spec.ConfigurationSpec.Listening;
import dev.quorate.model.spec.ConfigurationSpec.Reach;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * What becomes of a cluster of which several things are broken at once. It has no client certificates, one member is to be reached
 * by a name that leads nowhere, and its members are entered by address though they advertise names. Every test leaves it to the
 * next.
 */
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecoveryE2E {

    private static final String RESTART = "restart member";

    @TempDir
    private static Path home;

    private static TestHosts hosts;

    @BeforeAll
    static void found() {
        hosts = TestHosts.fresh(3);
        assertThat(up(spec("7000")).obstacles().none()).isTrue();
    }

    @Test
    @Order(1)
    void aNewcomerJoinsBeforeMembersAreRestartedThatHaveNoVotesWithoutIt() {
        ClusterSpec changed = spec("8000");
        takeOff("etcd3");

        assertThat(hosts.run("etcd3", "sh", "-c", "find /var/lib/etcd.parked-* -not -user root; find / -xdev -nouser"))
                .isBlank();
        assertThat(hosts.run("etcd3", "sh", "-c", "stat -c '%a %U' /var/lib/etcd.parked-*"))
                .isEqualToIgnoringNewLines("700 root");
        assertThat(states(inspect(changed), RESTART).get("etcd2"))
                .isInstanceOfSatisfying(
                        StepState.UnknownUntil.class,
                        later -> assertThat(later.step()).isEqualTo("promote member on etcd3"));

        PlanReport done = up(changed);

        assertThat(changes(done)).containsSubsequence("promote member on etcd3", RESTART + " on etcd");
        assertThat(members())
                .allSatisfy(member -> assertThat(member.peerUrls())
                        .containsExactly("https://%s:2380".formatted(hosts.address(member.name()))));
        assertThat(inspect(changed).settled()).isTrue();
    }

    @Test
    @Order(2)
    void aHostThatIsOffHidesNothingAndWhatDoesNotNeedItIsDone() {
        ClusterSpec spec = spec("8000");
        // In the other order, etcd can hang in its shutdown until systemd kills it after 90 s.
        hosts.run("etcd2", "sh", "-c", "systemctl stop etcd; rm /etc/etcd/pki/etcd.key");
        hosts.powerOff("etcd3");

        PlanReport plan = inspect(spec);

        assertThat(plan.obstacles().targets()).containsExactly("etcd3");
        assertThat(plan.obstacles().failure().orElseThrow().failure().exitCode())
                .isEqualTo(Obstacles.UNSEEN);
        assertThat(states(plan, "distribute certificates").get("etcd2")).isInstanceOf(StepState.Needed.class);

        PlanReport done = up(spec);

        assertThat(changes(done)).contains("distribute certificates on etcd2").contains("start member on etcd2");
        assertThat(done.obstacles().targets()).containsExactly("etcd3");
    }

    @Test
    @Order(3)
    void theQuorumIsCountedAroundAHostThatIsOff() {
        PlanReport plan = inspect(spec("9000"));

        assertThat(plan.obstacles().outcomes())
                .extracting(outcome ->
                        outcome.step().title() + " on " + outcome.step().target())
                .containsExactlyInAnyOrder("connect to host on etcd3", RESTART + " on etcd1", RESTART + " on etcd2");
        assertThat(plan.obstacles().failure().orElseThrow())
                .hasMessageStartingWith("cannot inspect etcd3: ")
                .hasMessageContaining("1 of 3 voting members would be healthy, and 2 are required");
        hosts.powerOn("etcd3");
    }

    @Test
    @Order(4)
    void anSshdThatIsDownKeepsNobodyElseFromBeingRestartedWhileItsMemberVotes() {
        up(spec("8000"));
        hosts.run("etcd1", "systemctl", "stop", "ssh");
        try {
            PlanReport done = up(spec("9000"));

            assertThat(done.obstacles().targets()).containsExactly("etcd1");
            assertThat(changes(done)).contains(RESTART + " on etcd2").contains(RESTART + " on etcd3");
        } finally {
            hosts.run("etcd1", "systemctl", "start", "ssh");
        }
        assertThat(changes(up(spec("9000")))).contains(RESTART + " on etcd1");
        assertThat(inspect(spec("9000")).settled()).isTrue();
    }

    @Test
    @Order(5)
    void whatIsTakenDownWholeLeavesNothingToTheNextAccount() {
        ClusterSpec spec = spec("9000");

        PlanReport done = TestRuns.change(
                build(),
                TestClusters.known(home, spec),
                new ClusterDown(spec, Optional.empty(), false, LocalCluster::save, _ -> {}),
                PlanListener.NONE);

        assertThat(done.obstacles().none()).isTrue();
        for (String host : List.of("etcd1", "etcd2", "etcd3")) {
            hosts.run(host, "useradd", "--system", "other");
            assertThat(hosts.run(
                            host,
                            "sh",
                            "-c",
                            "find / -xdev '(' -user other -o -group other -o -nouser -o -nogroup ')'"))
                    .isBlank();
        }
    }

    private static void takeOff(String member) {
        ClusterSpec spec = spec("7000");
        TestRuns.change(
                build(),
                TestClusters.known(home, spec),
                new ClusterDown(spec, spec.member(member), false, LocalCluster::save, _ -> {}),
                PlanListener.NONE);
    }

    private static ClusterSpec spec(String snapshotCount) {
        ClusterSpec spec = TestClusters.spec("recovery", hosts);
        List<NodeSpec> members = spec.members().stream().map(RecoveryE2E::named).toList();
        ConfigurationSpec defaults = spec.configuration();
        ConfigurationSpec configuration = new ConfigurationSpec(
                defaults.form(),
                defaults.file(),
                defaults.dataDirectory(),
                defaults.ports(),
                new Listening(
                        Reach.EVERYWHERE,
                        Reach.EVERYWHERE,
                        true,
                        defaults.listening().metricsScheme(),
                        List.of()),
                new Advertising(By.ADDRESS, By.NAME, By.ADDRESS),
                defaults.tls(),
                Map.of(Setting.SNAPSHOT_COUNT, snapshotCount));
        CertificatesSpec certificates = CertificatesSpec.DEFAULT;
        return new ClusterSpec(
                spec.name(),
                spec.token(),
                members,
                spec.etcd(),
                configuration,
                spec.service(),
                new CertificatesSpec(
                        IssueMode.COMBINED,
                        certificates.authority(),
                        certificates.sharedName(),
                        certificates.names(),
                        List.of(),
                        certificates.roles(),
                        certificates.directory(),
                        Optional.empty()),
                spec.ssh(),
                spec.firewall(),
                spec.profile());
    }

    private static NodeSpec named(NodeSpec member) {
        NodeSpec named = member.withNames(List.of(member.name() + ".quorate.test"));
        return member.name().equals("etcd1") ? named.withPublicNames(List.of("nowhere.invalid")) : named;
    }

    private static OperationRunner build() {
        return TestClusters.build(home, SshQuestions.nobody());
    }

    private static PlanReport inspect(ClusterSpec spec) {
        return build().preview().of(TestClusters.known(home, spec), new ClusterUp(PlanOptions.NONE));
    }

    private static PlanReport up(ClusterSpec spec) {
        return TestRuns.change(
                build(), TestClusters.known(home, spec), new ClusterUp(PlanOptions.NONE), PlanListener.NONE);
    }

    private static Map<String, StepState> states(PlanReport report, String step) {
        Map<String, StepState> states = new TreeMap<>();
        report.outcomes().stream()
                .filter(outcome -> outcome.step().title().equals(step))
                .forEach(outcome -> states.put(outcome.step().target(), outcome.before()));
        return states;
    }

    /** What was changed, one after the other. */
    private static String changes(PlanReport report) {
        return report.outcomes().stream()
                .filter(StepOutcome::changed)
                .map(outcome -> outcome.step().title() + " on " + outcome.step().target())
                .reduce("", (all, each) -> all + each + "\n");
    }

    private static List<Member> members() {
        try (EtcdClient client = connect()) {
            return client.membership().list(true).members();
        }
    }

    private static EtcdClient connect() {
        ClusterSpec spec = spec("8000");
        return new GrpcClients().connect(build().access().connection(TestClusters.known(home, spec)));
    }
}
