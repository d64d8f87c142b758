package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.cluster.node.Node;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.DryRuns;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.SizeLog;
import dev.quorate.testing.Auditors;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.TestCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Breaks a real cluster of three further and further. */
@Timeout(180)
class EvidenceCollectorIT {

    @TempDir
    private static Path directory;

    @StartedCluster
    private static LocalCluster cluster;

    @Test
    void followsAClusterFromHealthToTheLossOfItsData() throws Exception {
        assertThat(assess(cluster, directory).condition()).isEqualTo(ClusterCondition.HEALTHY);

        kill("etcd3");
        expect(ClusterCondition.DEGRADED, "cluster up --start-only");

        loseData("etcd3");
        expect(ClusterCondition.DEGRADED, "member replace etcd3");

        kill("etcd2");
        expect(ClusterCondition.STOPPED, "cluster up --start-only --member etcd2");

        Path configuration = cluster.host("etcd2").root().resolve("etc/etcd/etcd.conf.yml");
        String before = Files.readString(configuration);
        Files.writeString(configuration, before + "no-such-setting: 1\n");
        expect(ClusterCondition.STOPPED, "cluster up --start-only --member etcd2");
        Files.writeString(configuration, before);

        loseData("etcd2");
        Assessment lost = expect(ClusterCondition.QUORUM_LOST, "recover force-new-cluster");
        assertThat(lost.evidence().survivor().map(MemberEvidence::name)).hasValue("etcd1");

        kill("etcd1");
        loseData("etcd1");
        expect(ClusterCondition.DATA_LOST, "recover restore FILE");
    }

    /** Until an election timeout has passed, the last member still names a leader. */
    @Test
    void findsTheSurvivorThatHasNotNoticedTheLossYet(@TempDir Path home) throws Exception {
        try (LocalCluster other = LocalCluster.of(home, 3)) {
            other.up();
            assertThat(assess(other, home).condition()).isEqualTo(ClusterCondition.HEALTHY);
            for (String member : List.of("etcd2", "etcd3")) {
                other.host(member)
                        .services()
                        .kill(other.known().spec().service().unit());
                Files.move(other.host(member).root().resolve("var/lib/etcd/member"), home.resolve(member + "-lost"));
            }

            assertThat(assess(other, home).diagnosis().advice().getFirst().command())
                    .isEqualTo("recover force-new-cluster");
        }
    }

    /** An engine restarts a member, or a colleague does, between the diagnosis and the dry run of its advice. */
    @Test
    @Tag("long")
    void looksAgainIfTheAdviceHasNothingLeftToDo(@TempDir Path home) throws Exception {
        try (LocalCluster other = LocalCluster.of(home, 3)) {
            other.up();
            other.host("etcd3").services().kill(other.known().spec().service().unit());
            DryRuns afterStart = (commands, _) -> {
                other.up();
                return Map.of(commands.getFirst(), DryRunResult.NO_CHANGE);
            };
            var state = new StateDirectory(home);
            var assessments = new Assessments(
                    collector(home),
                    new EndpointRecords(state, null, _ -> Optional.empty()),
                    new AuditFile(state.audit()),
                    Auditors.in(home),
                    null,
                    afterStart,
                    services(home).diagnosis(),
                    List.of());

            try (EtcdClient client = other.connect()) {
                assertThat(assessments.of(assessed(other, client)).condition()).isEqualTo(ClusterCondition.HEALTHY);
            }
        }
    }

    /** Nothing but an endpoint is known, and it does not let us in. */
    @Test
    void seesThatACertificateHasExpiredFromOutside() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                        .mutualTls()
                        .serverCertificate(TestCertificates::expiredServer)
                        .start();
                EtcdClient client = new GrpcClients().connect(etcd.settings())) {
            Assessment assessment = DiagnosisRules.assess(collector(directory)
                    .of(new AssessedCluster(
                            "lab",
                            "",
                            Optional.empty(),
                            Optional.of(client),
                            Optional.empty(),
                            etcd.settings(),
                            Optional.of(new UnknownCluster("lab", List.of("localhost"), "", "")),
                            Optional.empty())));

            assertThat(assessment.condition()).isEqualTo(ClusterCondition.CERTIFICATES_EXPIRED);
        }
    }

    private static Assessment expect(ClusterCondition condition, String command) throws InterruptedException {
        Assessment assessment = assess(cluster, directory);
        assertThat(assessment.condition()).isEqualTo(condition);
        assertThat(assessment.diagnosis().advice().getFirst().command()).isEqualTo(command);
        return assessment;
    }

    private static Assessment assess(LocalCluster cluster, Path directory) throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            return DiagnosisRules.assess(collector(directory).of(assessed(cluster, client)));
        }
    }

    private static AssessedCluster assessed(LocalCluster cluster, EtcdClient client) {
        return new AssessedCluster(
                "lab",
                "",
                Optional.of(cluster.known()),
                Optional.of(client),
                Optional.empty(),
                cluster.settings(),
                Optional.empty(),
                Optional.empty());
    }

    private static SharedServices services(Path directory) {
        return new SharedServices(
                Map.of("QUORATE_HOME", directory.toString()),
                new WorkingClock(Clock.systemUTC()),
                new GrpcClients(),
                null,
                null);
    }

    private static EvidenceCollector collector(Path directory) {
        StateDirectory stateDirectory = new StateDirectory(directory);
        SharedServices shared = services(directory);
        return new EvidenceCollector(
                LocalCluster.hosts(stateDirectory),
                new SizeLog(stateDirectory, Clock.systemUTC()),
                _ -> Optional.empty(),
                (_, _) -> Optional.empty(),
                new ReadingsProbe.Sources(
                        shared.sessions(), shared::operations, shared.backups(), (_, _) -> Optional.empty()),
                new JoinerProbe(LocalCluster.hosts(stateDirectory), _ -> false),
                Clock.systemUTC(),
                Clock.systemUTC());
    }

    private static void kill(String member) throws InterruptedException {
        Host host = cluster.host(member);
        host.services().kill(cluster.known().spec().service().unit());
    }

    private static void loseData(String member) throws Exception {
        Path data = cluster.host(member).root().resolve("var/lib/etcd/member");
        Files.move(data, directory.resolve(member + "-lost"));
    }

    @Test
    void aLogThatNobodyReadsIsNotHealthy(@TempDir Path home) throws Exception {

        try (LocalCluster other = LocalCluster.of(home, 1)) {
            other.up();
            Node node = other.layout("etcd1").node();
            Path pipe = node.dataDirectory().resolveSibling("log");
            Path real = Files.move(node.program().etcd(), home.resolve("etcd"));
            node.run(ShellCommand.changes("mkfifo", pipe)).orThrow();
            Files.writeString(node.program().etcd(), "#!/bin/sh\nexec '%s' \"$@\" 2<>'%s'\n".formatted(real, pipe));
            Files.setPosixFilePermissions(node.program().etcd(), Files.getPosixFilePermissions(real));
            node.services().stop(node.service());
            node.services().start(node.service());
            Waits.await("etcd1 serves")
                    .until(() ->
                            other.etcd().tryProbe().filter(ClusterState::quorum).isPresent());

            node.run(ShellCommand.changes(
                    "dd", "if=/dev/zero", "of=" + pipe, "oflag=nonblock", "bs=1", "count=2000000"));
            try (EtcdClient client = other.connect()) {
                EndpointQuery.ask(
                        client.endpoints(),
                        Duration.ofSeconds(2),
                        endpoint -> client.maintenance().defragment(endpoint));
            }

            Diagnosis found = assess(other, home).diagnosis();
            assertThat(found.healthy()).isFalse();
            assertThat(found.next()).contains("the program that reads etcd's log");
        }
    }
}
