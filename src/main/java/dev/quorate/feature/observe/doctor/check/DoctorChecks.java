package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Checks;
import java.util.List;

/** The checks that {@code doctor} runs. */
public final class DoctorChecks {

    /** Findings of one severity are shown in this order: first those that cause others, then by name. */
    static final List<DoctorCheck> LISTED = List.of(
            new InterruptedRecoveryCheck(),
            new QuorumMarginCheck(),
            new AdvisoryCheck(),
            new AlarmCheck(),
            new BackupAgeCheck(),
            new CertificateExpiryCheck(),
            new ClusterIdCheck(),
            new CommitCheck(),
            new ContinuousBackupCheck(),
            new DataHashCheck(),
            new DatabaseGrowthCheck(),
            new DiskSpaceCheck(),
            new DowngradeCheck(),
            new DriftCheck(),
            new EvenVotersCheck(),
            new FailedProposalsCheck(),
            new FailedRequestsCheck(),
            new ForceFlagCheck(),
            new FragmentationCheck(),
            new FsyncCheck(),
            new HostClockCheck(),
            new LeaderChangesCheck(),
            new LearnerCheck(),
            new MemberDownCheck(),
            new MemberListCheck(),
            new MissingMetricsCheck(),
            new NoLeaderCheck(),
            new OpenAccessCheck(),
            new OpenFilesCheck(),
            new PeerLatencyCheck(),
            new PeerPortCheck(),
            new PeerSendCheck(),
            new QuotaCheck(),
            new RaftLagCheck(),
            new ReadinessCheck(),
            new SlowRequestsCheck(),
            new SnapshotScheduleCheck(),
            new UncheckedHostCheck(),
            new UnstartedMemberCheck(),
            new UnusedLeasesCheck(),
            new VersionSkewCheck());

    private DoctorChecks() {}

    public static Checks<ExaminedCluster> all() {
        return new Checks<>(List.copyOf(LISTED));
    }
}
