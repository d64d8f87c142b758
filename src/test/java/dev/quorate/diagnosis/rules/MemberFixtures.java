package dev.quorate.diagnosis.rules;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.diagnosis.evidence.CertificateFindings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.KubernetesEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.MemberInstallation;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.evidence.StrayFiles;
import dev.quorate.diagnosis.load.SampleTraffic;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogEntries;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The parts of which {@link BrokenCluster} builds its members. */
public final class MemberFixtures {
    static final long CLUSTER = 0xc1;

    static final ClusterSpec STATEFUL_SET = ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))
            .withService(ServiceSpec.of(
                    new StatefulSetSpec(Optional.empty(), "prod", "db", "etcd", Optional.empty(), "etcd", "busybox")));

    static final KubernetesEvidence PODS = new KubernetesEvidence(
            Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))
                    .withService(ServiceSpec.STATIC_PODS)),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            Map.of());
    static final KubernetesEvidence API_SERVER_STOPPED =
            new KubernetesEvidence(Optional.empty(), List.of("etcd1"), List.of(), List.of(), Map.of(), Map.of());
    static final KubernetesEvidence KUBEADM_EXPIRED = new KubernetesEvidence(
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(new ExpiredCertificate("etcd1", "apiserver.crt", Instant.EPOCH)),
            Map.of(),
            Map.of());

    private MemberFixtures() {}

    static EndpointStatus status(long leader, String... errors) {
        ResponseHeader header = new ResponseHeader(CLUSTER, 1, 100, 2);
        return new EndpointStatus(header, "3.5.30", 20_000, 16_000, leader, 10, 2, 10, false, List.of(errors));
    }

    static HostEvidence host(State service, long free) {
        return new HostEvidence(service, free, Duration.ZERO, StrayFiles.NONE, List.of());
    }

    static MemberFindings findings(Optional<DataDirectory> data, String reason, List<String> differences) {
        return new MemberFindings(
                data.map(found -> found.with(new Integrity.Sound(true))),
                reason,
                differences,
                new CertificateFindings(List.of(), List.of()),
                new MemberInstallation(EtcdVersion.parse("3.5.30"), 0, List.of()),
                Optional.empty(),
                ExternalManagement.OWN);
    }

    static Optional<DataDirectory> data(long term, long index, Optional<String> damage) {
        return Optional.of(new DataDirectory(log(CLUSTER, term, index), Optional.empty(), damage));
    }

    /** The data of one of three members, which has applied its whole log. */
    static Optional<DataDirectory> dataAt(long member, long revision, long index) {
        List<Member> members = database(3, false).cluster().members();
        var cluster =
                new StoredCluster(Optional.empty(), index, 2, members, false, List.of(), Map.of(), List.of(), 0, 0);
        var database = new MemberDatabase(revision, Optional.empty(), 20_000, cluster);
        return Optional.of(new DataDirectory(log(member, CLUSTER, 2, index), Optional.of(database), Optional.empty()));
    }

    /** The files of the member with the ID 1. */
    public static MemberFindings ofFirstMember(long clusterId) {
        return findings(
                Optional.of(new DataDirectory(log(clusterId, 2, 10), Optional.empty(), Optional.empty())),
                "",
                List.of());
    }

    static MemberLog log(long clusterId, long term, long index) {
        return log(1, clusterId, term, index);
    }

    private static MemberLog log(long member, long clusterId, long term, long index) {
        return new MemberLog(
                member,
                clusterId,
                new LogPosition(term, index),
                term,
                1,
                Math.min(index, 10),
                false,
                new LogEnd(Path.of("0.wal"), 0, 0),
                Optional.empty());
    }

    /** The database of a cluster that had {@code size} members. */
    static MemberDatabase database(int size, boolean ofLearner) {
        List<Member> members = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new Member(number, "etcd" + number, List.of(), List.of(), ofLearner && number == 1))
                .toList();
        StoredCluster cluster =
                new StoredCluster(Optional.empty(), 10, 2, members, false, List.of(), Map.of(), List.of(), 0, 0);
        return new MemberDatabase(10, Optional.empty(), 20_000, cluster);
    }

    /** What {@code status} makes of the same cluster. */
    static Diagnosis ofEndpoints(ClusterEvidence evidence) {
        return DiagnosisRules.diagnose(
                evidence.state().<ProbeResult>map(state -> state).orElse(new ProbeResult.Nothing(List.of())));
    }

    static DataDirectory databaseOnly(MemberLog log, long revision) {
        var database = new MemberDatabase(
                revision, Optional.empty(), 20_000, database(3, false).cluster());
        var part = new UsablePart(10, new LogPosition(2, 10), new LogEntries(List.of()));
        return new DataDirectory(log, Optional.of(database), Optional.of("the log is of no use"), Optional.of(part));
    }

    static MemberEvidence asLearner(MemberEvidence member) {
        MemberState was = member.state().orElseThrow();
        var learner = new Member(
                was.member().id(), member.name(), List.of(), was.member().clientUrls(), true);
        var state = new MemberState(learner, was.endpoint(), was.status(), was.failure(), was.latency());
        return new MemberEvidence(
                member.name(), Optional.of(state), true, member.host(), member.problem(), member.findings());
    }

    static MemberEvidence with(MemberEvidence member, ExternalManagement management) {
        MemberFindings found = member.findings().orElseThrow();
        var changed = new MemberFindings(
                found.data(),
                found.reason(),
                found.differences(),
                found.certificates(),
                found.installation(),
                found.lastBackup(),
                management);
        return new MemberEvidence(member.name(), member.state(), true, member.host(), "", Optional.of(changed));
    }

    /** Of a member that systemd has restarted 12 times, and goes on restarting. */
    static MemberFindings restarting(String reason) {
        var exit = new ProcessExit(ProcessExit.Kind.STATUS, 1, 12, true);
        return new MemberFindings(
                data(2, 9, Optional.empty()).map(found -> found.with(new Integrity.Sound(true))),
                reason,
                List.of(),
                new CertificateFindings(List.of(), List.of()),
                new MemberInstallation(EtcdVersion.parse("3.5.30"), 0, List.of(), List.of(), Optional.of(exit)),
                Optional.empty(),
                ExternalManagement.OWN);
    }

    /** {@code cluster}, in which the counters of {@code member} have just risen to these values. */
    static BrokenCluster counting(BrokenCluster cluster, String member, String... metrics) {
        cluster.serving = new ServingEvidence(
                Optional.empty(),
                cluster.serving.hashes(),
                Map.of(member, SampleTraffic.of(metrics)),
                cluster.serving.deletion(),
                Map.of(),
                0);
        return cluster;
    }
}
