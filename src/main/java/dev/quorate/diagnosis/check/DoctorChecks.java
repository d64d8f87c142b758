package dev.quorate.diagnosis.check;

import static dev.quorate.diagnosis.check.CheckInput.CLOCK;
import static dev.quorate.diagnosis.check.CheckInput.DATA_FILES;
import static dev.quorate.diagnosis.check.CheckInput.FREE_SPACE;
import static dev.quorate.diagnosis.check.CheckInput.HOST;
import static dev.quorate.diagnosis.check.CheckInput.HOST_FILES;
import static dev.quorate.diagnosis.check.CheckInput.KEYS;
import static dev.quorate.diagnosis.check.CheckInput.LEASES;
import static dev.quorate.diagnosis.check.CheckInput.LOGS;
import static dev.quorate.diagnosis.check.CheckInput.MEMBERS;
import static dev.quorate.diagnosis.check.CheckInput.METRICS;
import static dev.quorate.diagnosis.check.CheckInput.OWN_MEMBER_LIST;
import static dev.quorate.diagnosis.check.CheckInput.QUOTA;
import static dev.quorate.diagnosis.check.CheckInput.READINESS;
import static dev.quorate.diagnosis.check.CheckInput.REQUEST_METRICS;
import static dev.quorate.diagnosis.check.CheckInput.SCHEDULES;
import static dev.quorate.diagnosis.check.CheckInput.SERVED_CERTIFICATE;
import static dev.quorate.diagnosis.check.CheckInput.SETTINGS;
import static dev.quorate.diagnosis.check.CheckInput.STATUS;
import static dev.quorate.diagnosis.check.CheckInput.V2_KEYS;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import java.util.List;
import java.util.Set;

/** The checks that {@code doctor} runs, each with its ID. Users keep IDs in alert rules and scripts, so an ID never changes. */
public final class DoctorChecks {

    /** @param inputs the readings without which the check cannot tell that all is well */
    record Row(String id, String topic, DoctorCheck check, List<CheckInput> inputs) {

        CheckOutcome run(ExaminedCluster cluster) {
            Findings findings = new Findings();
            check.check(cluster, findings);
            List<CheckGap> gaps = inputs.stream()
                    .flatMap(input -> input.gaps(cluster).stream())
                    .distinct()
                    .toList();
            return new CheckOutcome(id, topic, findings.worstFirst(), gaps);
        }
    }

    /** Findings of one severity are shown in this order: first those that cause others. */
    static final List<Row> LISTED = List.of(
            row("quorum-margin", "members", new QuorumMarginCheck(), MEMBERS),
            row("cluster-id", "members", new ClusterIdCheck(), STATUS),
            row("member-list", "members", new MemberListCheck(), OWN_MEMBER_LIST),
            row("unstarted-member", "members", new UnstartedMemberCheck(), MEMBERS),
            row("wildcard-client-url", "members", new WildcardUrlCheck(), MEMBERS),
            row("learner", "members", new LearnerCheck(), MEMBERS),
            row("even-voters", "members", new EvenVotersCheck(), MEMBERS),
            row("not-ready", "members", new ReadinessCheck(), READINESS),
            row("raft-lag", "members", new RaftLagCheck(), STATUS),
            row("settings", "settings", new SettingsCheck(), SETTINGS),
            row("quota", "database size", new QuotaCheck(), QUOTA),
            row("database-growth", "database size", new DatabaseGrowthCheck(), QUOTA, METRICS),
            row("fragmentation", "database size", new FragmentationCheck(), STATUS),
            row("history", "database size", new UncompactedCheck(), METRICS),
            row("no-backup", "backups", new MissingBackupCheck(), SCHEDULES),
            row("backup-age", "backups", new BackupAgeCheck(), SCHEDULES),
            row("continuous-backup", "backups", new ContinuousBackupCheck()),
            row("v2-keys", "backups", new V2KeysCheck(), V2_KEYS),
            row("snapshot-schedule", "hosts", new SnapshotScheduleCheck(), HOST),
            row("unused-leases", "leases", new UnusedLeasesCheck(), LEASES),
            row("certificate-expiry", "certificates", new CertificateExpiryCheck(), SERVED_CERTIFICATE, HOST),
            row("refused-clients", "clients", new RefusedClientsCheck(), LOGS),
            row("patroni-paused", "applications", new PausedPatroniCheck(), KEYS),
            row("client-no-tls", "TLS", new ClientTlsCheck(), MEMBERS),
            row("peer-no-tls", "TLS", new PeerTlsCheck(), MEMBERS),
            row("known-bug", "versions", new AdvisoryCheck(), STATUS),
            row("downgrade", "versions", new DowngradeCheck(), STATUS),
            row("metrics-unreadable", "metrics", new MissingMetricsCheck(), STATUS),
            row("slow-fsync", "metrics", new FsyncCheck(), METRICS),
            row("slow-commit", "metrics", new CommitCheck(), METRICS),
            row("slow-peer", "metrics", new PeerLatencyCheck(), METRICS),
            row("slow-requests", "metrics", new SlowRequestsCheck(), REQUEST_METRICS),
            row("failed-proposals", "metrics", new FailedProposalsCheck(), METRICS),
            row("failed-requests", "metrics", new FailedRequestsCheck(), METRICS),
            row("peer-send-failures", "metrics", new PeerSendCheck(), METRICS),
            row("leader-changes", "metrics", new LeaderChangesCheck(), METRICS),
            row("auth-revision", "metrics", new AuthRevisionCheck(), METRICS),
            row("open-files", "metrics", new OpenFilesCheck(), METRICS),
            row("host-unreachable", "hosts", new UncheckedHostCheck(), HOST),
            row("disk-space", "hosts", new DiskSpaceCheck(), FREE_SPACE, STATUS),
            row("host-clock", "hosts", new HostClockCheck(), CLOCK),
            row("stray-files", "hosts", new StrayFilesCheck(), FREE_SPACE, DATA_FILES),
            row("force-new-cluster-flag", "hosts", new ForceFlagCheck(), HOST),
            row("container-volume", "hosts", new VolumeCheck(), HOST),
            row("empty-start", "hosts", new EmptyStartCheck(), HOST_FILES),
            row("repair", "hosts", new RepairCheck(), HOST_FILES),
            row("drift", "hosts", new DriftCheck(), HOST_FILES));

    /** The diagnosis reports slow disks and full databases by itself, and its period is too short for rates of failures. */
    private static final Set<String> NOTICEABLE = Set.of(
            "not-ready",
            "raft-lag",
            "slow-peer",
            "leader-changes",
            "open-files",
            "fragmentation",
            "history",
            "auth-revision");

    private DoctorChecks() {}

    private static Row row(String id, String topic, DoctorCheck check, CheckInput... inputs) {
        return new Row(id, topic, check, List.of(inputs));
    }

    public static List<String> ids() {
        return LISTED.stream().map(Row::id).toList();
    }

    /** The blockers among the findings of the checks, and the others that clients may notice. */
    public static List<Finding> urgent(ExaminedCluster cluster) {
        return LISTED.stream()
                .flatMap(row -> row.run(cluster).findings().stream()
                        .filter(finding -> finding.severity() == Severity.BLOCKER || NOTICEABLE.contains(row.id())))
                .toList();
    }

    public static List<CheckOutcome> run(ExaminedCluster cluster) {
        return LISTED.stream().map(row -> row.run(cluster)).toList();
    }
}
