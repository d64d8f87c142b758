package dev.quorate.diagnosis.rules;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.recovery.RecoveryPhase;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.evidence.CertificateFindings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.MemberInstallation;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.PeerLink.Result;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Clusters with several faults at once: members in any condition, and up to three other circumstances. */
public final class RandomClusters {

    private static final ExternalManagement BLANK = new ExternalManagement(
            Optional.of(MemberManifest.missing()), false, Optional.empty(), false, Optional.empty());
    private static final ExternalManagement ALONE =
            new ExternalManagement(Optional.empty(), false, Optional.empty(), true, Optional.empty());

    private static final List<UnaryOperator<BrokenCluster>> MEMBERS = Stream.concat(
                    KnownMembers.ALL.stream(),
                    Stream.<UnaryOperator<BrokenCluster>>of(
                            cluster -> cluster.servingAhead(Duration.ofHours(3)),
                            BrokenCluster::servingWithForceFlag,
                            BrokenCluster::servingUnreached,
                            BrokenCluster::unstarted,
                            cluster -> cluster.serving().asLearner(),
                            cluster -> cluster.stopped(2, 9).asLearner(),
                            cluster -> cluster.stoppedAt(5000),
                            cluster -> cluster.stopped(MemberFixtures.restarting("panic: unknown")),
                            cluster -> cluster.stopped(9, 900).in(ALONE),
                            cluster -> cluster.withoutData().in(BLANK),
                            cluster -> cluster.stopped(2, 9).in(BLANK),
                            cluster -> cluster.stopped(blocked(HostFact.Kind.STORAGE, "")),
                            cluster -> cluster.stopped(blocked(HostFact.Kind.OWNER, "chown etcd /data"))))
            .toList();

    private static final List<UnaryOperator<BrokenCluster>> CIRCUMSTANCES = List.of(
            cluster -> cluster.expired(new ExpiredCertificate("this machine", "ca.crt", Instant.EPOCH)),
            cluster -> cluster.refusing(
                    new Failure("user name is empty", "log in", ExitCode.ERROR, Refusal.NOT_LOGGED_IN)),
            cluster -> cluster.saved(new LastSnapshot(Path.of("a.db"), Instant.EPOCH, 50)),
            cluster -> cluster.had(90_000, true),
            cluster -> cluster.rescued("etcd2", 700).answering(MemberFixtures.CLUSTER, "etcd1", 100),
            cluster -> cluster.measured(Map.of("etcd1", 7, "etcd2", 7, "etcd3", 8), Map.of()),
            cluster -> cluster.measured(Map.of(), Map.of("etcd1", 0.5, "etcd2", 0.001)),
            cluster -> cluster.with(link(Result.UNREACHABLE)),
            cluster -> cluster.with(link(Result.NAME_UNRESOLVED)),
            cluster -> cluster.with(link(Result.STALLED)),
            cluster -> cluster.with(MemberFixtures.API_SERVER_STOPPED),
            cluster -> cluster.with(MemberFixtures.KUBEADM_EXPIRED),
            cluster -> cluster.after(Duration.ofMinutes(1)),
            BrokenCluster::withoutFile,
            BrokenCluster::withoutRecord);

    private RandomClusters() {}

    /** @param spec says how its members run */
    public static ClusterEvidence evidence(long seed, ClusterSpec spec) {
        BrokenCluster cluster = of(seed);
        cluster.runs = new RunEvidence(RunReports.NONE, Optional.of(spec));
        return cluster.evidence();
    }

    static BrokenCluster of(long seed) {
        var random = new SplittableRandom(seed);
        var cluster = new BrokenCluster();
        int size = random.nextInt(5) == 0 ? 5 : 3;
        for (int member = 0; member < size; member++) {
            cluster = random.nextBoolean()
                    ? cluster.serving()
                    : pick(MEMBERS, random).apply(cluster);
        }
        for (int left = random.nextInt(4); left > 0; left--) {
            cluster = pick(CIRCUMSTANCES, random).apply(cluster);
        }
        if (random.nextInt(6) == 0) {
            List<String> silent = random.nextInt(4) == 0 ? List.of("etcd3") : List.of();
            cluster.during(new UnfinishedRecovery(
                    "recover restore /a.db",
                    Duration.ofMinutes(5),
                    pick(List.of(RecoveryPhase.values()), random),
                    silent,
                    Optional.empty()));
        }
        return cluster;
    }

    private static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static PeerLink link(Result result) {
        return new PeerLink("etcd1", "etcd2", new Endpoint("https://etcd2:2380"), result, "timed out");
    }

    private static MemberFindings blocked(HostFact.Kind kind, String commands) {
        var obstacle = SampleFacts.of(kind, "it cannot write its files", "correct that", commands);
        return new MemberFindings(
                MemberFixtures.data(2, 9, Optional.empty()),
                "",
                List.of(),
                new CertificateFindings(List.of(), List.of()),
                new MemberInstallation(EtcdVersion.parse("3.5.30"), 0, List.of(obstacle)),
                Optional.empty(),
                ExternalManagement.OWN);
    }
}
