package dev.quorate.feature.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.base.time.Sleeper;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.TestCertificates;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code status} on three members with mTLS, while they die. */
class StatusIT {

    @TempDir
    Path home;

    private EtcdCluster etcd;

    @BeforeEach
    void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).mutualTls().start();
    }

    @AfterEach
    void stop() {
        etcd.close();
    }

    @Test
    void showsMembersCertificatesAndTheVerdict() {
        Result result = status();

        assertThat(result.status()).isZero();
        assertThat(result.output().lines())
                .hasSize(8)
                .startsWith("NAME, ENDPOINT, ROLE, VERSION, DB SIZE, IN USE, LAG, LATENCY, ALARMS, CERT")
                .contains("not checked: whether the members have the same data; doctor compares it")
                .anyMatch(line -> line.startsWith("recently started members: etcd"));
        assertThat(result.output().lines().filter(line -> line.contains(", leader, 3.5.")))
                .hasSize(1);
        assertThat(result.output().lines().filter(line -> line.contains(", follower, 3.5.")))
                .hasSize(2);
        assertThat(result.output().lines().skip(1).limit(3)).allMatch(line -> line.matches(".*, \\d+ days"));
        assertThat(result.output())
                .containsPattern("revision 1; database 0 % full \\(\\d+ kB of 2.1 GB at etcd[123]\\)");
        assertThat(result.output())
                .endsWith(
                        "quorum: 3 of 3 voting members are healthy (2 needed). The cluster can tolerate 1 failure.\n");
        assertThat(result.error()).isEmpty();
    }

    @Test
    void tellsADeadMemberAndGoesOn() throws InterruptedException {
        etcd.server(2).kill();

        Result result = statusOnce(
                "quorum: 2 of 3 voting members are healthy (2 needed). The cluster cannot tolerate a failure.");

        assertThat(result.status()).isZero();
        assertThat(result.output())
                .endsWith("warning: degraded: the cluster is available, but at least one member is unavailable\nnext:"
                        + " recover" + flags() + "\n");
        assertThat(result.error()).hasSize(1).first().asString().startsWith("etcd3: ");
    }

    @Test
    void theDoctorFindsWhatADeadMemberMeans() throws InterruptedException {
        Result healthy = program().run("doctor", "--period=100ms");

        assertThat(healthy.status()).isZero();
        assertThat(healthy.output())
                .contains("the server certificate expires in 29 days", "etcd 3.5.30 has 11 known bugs")
                .doesNotContain("blocker: ", "failure", "disk", "calls", "replace");

        etcd.server(2).kill();
        statusOnce("quorum: 2 of 3 voting members are healthy");
        Result afterwards = program().run("doctor", "--period=100ms");

        assertThat(afterwards.status()).isZero();
        assertThat(program()
                        .run("doctor", "--period=100ms", "--fail-on-warning")
                        .status())
                .isOne();
        assertThat(program().run("status", "--fail-on-warning").status()).isOne();
        assertThat(afterwards.output())
                .contains(
                        "warning: the cluster cannot tolerate another failure", "warning: etcd3: ", "recover --hosts ");
    }

    @Test
    void waitsForMembersThatAreSlow() throws InterruptedException {
        etcd.servers().forEach(EtcdServer::freeze);
        Thread.startVirtualThread(() -> thawAfter(Duration.ofMillis(2_500)));

        Result result = status();

        assertThat(result.error()).isEmpty();
        assertThat(result.output()).contains("quorum: 3 of 3 voting members are healthy");
        assertThat(result.status()).isZero();
    }

    @Test
    void waitsForOneMemberThatIsSlowerThanTheOthers() throws InterruptedException {
        etcd.server((etcd.leader() + 1) % 3).freeze();
        Thread.startVirtualThread(() -> thawAfter(Duration.ofMillis(3_300)));

        Result result = program().run("status", "--dial-timeout=5s");

        assertThat(result.error()).isEmpty();
        assertThat(result.output()).contains("quorum: 3 of 3 voting members are healthy");
    }

    private void thawAfter(Duration delay) {
        try {
            Sleeper.real().sleep(delay);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        etcd.servers().forEach(EtcdServer::thaw);
    }

    @Test
    void tellsFrozenMembersAndALostQuorumSoon() throws InterruptedException {
        etcd.server(0).freeze();
        etcd.server(1).freeze();
        statusOnce("NO QUORUM");
        long start = System.nanoTime();

        Result result = status();

        TimeBounds.measureSince("`status` with two frozen members", start, Duration.ofSeconds(5));
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains("NO QUORUM: 0 of 3 voting members are healthy (2 needed). The cluster cannot accept writes.")
                .contains("blocker: no quorum: too few members are responding\nnext: recover --endpoints ");
        assertThat(result.output().lines().filter(line -> line.contains(", unreachable, ")))
                .hasSize(2);
    }

    @Test
    void tellsWhenNobodyAnswers() {
        etcd.servers().forEach(EtcdServer::kill);

        Result result = status();

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.output()).contains("unknown: no endpoint responded");
        assertThat(result.output()).contains("connection refused");
        assertThat(result.error().getFirst()).isEqualTo("Error: none of the 3 endpoints responded");
    }

    /** The status once it tells {@code verdict}: an election takes its time. */
    private Result statusOnce(String verdict) {
        Waits.await(verdict).until(this::status, result -> result.output().contains(verdict));
        // The run that first sees it may have begun before an election had ended.
        return Waits.await(verdict)
                .until(this::status, result -> result.output().contains(verdict));
    }

    /** What a later line needs to reach the cluster. */
    private String flags() {
        return ConnectionFlags.of(etcd.settings());
    }

    private Result status() {
        return program().run("status");
    }

    private Program program() {
        return new Program(home).withTrailingOptions(etcd.etcdctlFlags());
    }

    @Test
    void connectsByFilesAndKeepsThemInAContext() {
        TestCertificates.Pair client = etcd.certificates().client();
        Program program = new Program(home);
        String endpoints = String.join(
                ",", etcd.servers().stream().map(EtcdServer::authority).toList());

        Result connected = program.run(
                "connect",
                endpoints,
                "--cacert=" + client.authority(),
                "--cert=" + client.certificate(),
                "--key=" + client.key(),
                "--save=prod");
        Result put = program.run("put", "a", "b");
        Result elsewhere = program.run("get", "a", "--endpoints", etcd.server(0).authority(), "--dial-timeout=1s");

        assertThat(connected.error()).isEmpty();
        assertThat(connected.output()).startsWith("prod, 3 of 3 healthy, etcd 3.5.");
        assertThat(put.output()).isEqualTo("OK\n");
        assertThat(elsewhere.status()).isNotZero();
        assertThat(elsewhere.output()).isEmpty();
        assertThat(program.commandSucceeds("status --all").output().lines())
                .last()
                .asString()
                .matches("prod, ok, 3/3, 3.5.\\d+, 0 %, \\d+ days, -, ");
    }
}
