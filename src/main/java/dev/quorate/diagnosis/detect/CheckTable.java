package dev.quorate.diagnosis.detect;

import static dev.quorate.diagnosis.check.CheckInput.CLOCK;
import static dev.quorate.diagnosis.check.CheckInput.DATA_FILES;
import static dev.quorate.diagnosis.check.CheckInput.FREE_SPACE;
import static dev.quorate.diagnosis.check.CheckInput.HASHES;
import static dev.quorate.diagnosis.check.CheckInput.HOST;
import static dev.quorate.diagnosis.check.CheckInput.HOST_FILES;
import static dev.quorate.diagnosis.check.CheckInput.KEYS;
import static dev.quorate.diagnosis.check.CheckInput.LEASES;
import static dev.quorate.diagnosis.check.CheckInput.LOAD;
import static dev.quorate.diagnosis.check.CheckInput.LOGS;
import static dev.quorate.diagnosis.check.CheckInput.MEMBERS;
import static dev.quorate.diagnosis.check.CheckInput.METRICS;
import static dev.quorate.diagnosis.check.CheckInput.OWN_MEMBER_LIST;
import static dev.quorate.diagnosis.check.CheckInput.PATHS;
import static dev.quorate.diagnosis.check.CheckInput.PATRONI_VERSIONS;
import static dev.quorate.diagnosis.check.CheckInput.PEERS;
import static dev.quorate.diagnosis.check.CheckInput.QUOTA;
import static dev.quorate.diagnosis.check.CheckInput.READINESS;
import static dev.quorate.diagnosis.check.CheckInput.REQUEST_METRICS;
import static dev.quorate.diagnosis.check.CheckInput.SCHEDULES;
import static dev.quorate.diagnosis.check.CheckInput.SERVED_CERTIFICATE;
import static dev.quorate.diagnosis.check.CheckInput.SETTINGS;
import static dev.quorate.diagnosis.check.CheckInput.STATUS;
import static dev.quorate.diagnosis.check.CheckInput.V2_KEYS;
import static dev.quorate.diagnosis.detect.RoutineCheck.Weight.BLOCKS;
import static dev.quorate.diagnosis.detect.RoutineCheck.Weight.LASTS;
import static dev.quorate.diagnosis.detect.RoutineCheck.Weight.NOTICED;
import static dev.quorate.diagnosis.detect.RoutineCheck.Weight.SHOWN;

import dev.quorate.diagnosis.check.BackupChecks;
import dev.quorate.diagnosis.check.CheckInput;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.ClientChecks;
import dev.quorate.diagnosis.check.DatabaseChecks;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.check.HostChecks;
import dev.quorate.diagnosis.check.MemberChecks;
import dev.quorate.diagnosis.check.MetricChecks;
import dev.quorate.diagnosis.check.PatroniVersionCheck;
import dev.quorate.diagnosis.check.PeerPortCheck;
import dev.quorate.diagnosis.check.ReleaseChecks;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Finding;
import java.util.List;

/** The checks that have an ID. The findings of one severity are shown in this order: first those that cause others. */
public final class CheckTable {

    /** Whether the paths that clients use work. */
    public static final String CLIENT_PATHS = "client-paths";

    private static final List<RoutineCheck> ALL = List.of(
            condition(ClusterCondition.DEGRADED, "members", MEMBERS),
            condition(ClusterCondition.CORRUPT, "data hashes", HASHES),
            condition(ClusterCondition.NO_SPACE, "alarms", MEMBERS),
            condition(ClusterCondition.MIXED_VERSIONS, "versions", STATUS),
            condition(ClusterCondition.PEER_UNREACHABLE, "hosts", PEERS),
            check("load", "metrics", SHOWN, MetricChecks::load, LOAD),
            check(CLIENT_PATHS, "client requests", SHOWN, ClientChecks::gateways, PATHS),
            check("quorum-margin", "members", SHOWN, MemberChecks::quorumMargin, MEMBERS),
            check("cluster-id", "members", BLOCKS, MemberChecks::clusterId, STATUS),
            check("member-list", "members", BLOCKS, MemberChecks::memberList, OWN_MEMBER_LIST),
            check("unstarted-member", "members", SHOWN, MemberChecks::unstartedMember, MEMBERS),
            check("wildcard-client-url", "members", SHOWN, MemberChecks::wildcardUrl, MEMBERS),
            check("learner", "members", SHOWN, MemberChecks::learner, MEMBERS),
            check("even-voters", "members", SHOWN, MemberChecks::evenVoters, MEMBERS),
            check("not-ready", "members", NOTICED, each(MemberChecks::readiness), READINESS),
            check("raft-lag", "members", NOTICED, MemberChecks::raftLag, STATUS),
            check("unfinished-operation", "members", SHOWN, MemberChecks::unfinishedOperation),
            check("settings", "settings", SHOWN, HostChecks::settings, SETTINGS),
            check("quota", "database size", SHOWN, DatabaseChecks::quota, QUOTA),
            check("database-growth", "database size", NOTICED, DatabaseChecks::databaseGrowth, QUOTA, METRICS),
            check("fragmentation", "database size", NOTICED, each(DatabaseChecks::fragmentation), STATUS),
            check("history", "database size", NOTICED, each(DatabaseChecks::uncompacted), METRICS),
            check("no-backup", "backups", SHOWN, BackupChecks::missingBackup, SCHEDULES),
            check("backup-age", "backups", SHOWN, BackupChecks::backupAge, SCHEDULES),
            check("continuous-backup", "backups", LASTS, BackupChecks::continuousBackup),
            check("v2-keys", "backups", SHOWN, BackupChecks::v2Keys, V2_KEYS),
            check("snapshot-schedule", "hosts", SHOWN, BackupChecks::snapshotSchedule, HOST),
            check("unused-leases", "leases", SHOWN, DatabaseChecks::unusedLeases, LEASES),
            check(
                    "certificate-expiry",
                    "certificates",
                    LASTS,
                    ClientChecks::certificateExpiry,
                    SERVED_CERTIFICATE,
                    HOST),
            check("refused-clients", "clients", SHOWN, ClientChecks::refusedClients, LOGS),
            check("patroni-paused", "applications", SHOWN, ClientChecks::pausedPatroni, KEYS),
            check("patroni-version", "applications", SHOWN, PatroniVersionCheck::check, KEYS, PATRONI_VERSIONS),
            check("client-no-tls", "TLS", SHOWN, ClientChecks::clientTls, MEMBERS),
            check("peer-no-tls", "TLS", SHOWN, ClientChecks::peerTls, MEMBERS),
            check("client-as-peer", "hosts", SHOWN, PeerPortCheck::check, HOST),
            check("known-bug", "versions", SHOWN, ReleaseChecks::advisory, STATUS),
            check("downgrade", "versions", SHOWN, ReleaseChecks::downgrade, STATUS),
            check("metrics-unreadable", "metrics", SHOWN, each(MetricChecks::missingMetrics), STATUS),
            check("slow-fsync", "metrics", BLOCKS, each(MetricChecks::fsync), METRICS),
            check("slow-commit", "metrics", SHOWN, each(MetricChecks::commit), METRICS),
            check("slow-peer", "metrics", NOTICED, MetricChecks::peerLatency, METRICS),
            check("slow-requests", "metrics", BLOCKS, each(MetricChecks::slowRequests), REQUEST_METRICS),
            check("failed-proposals", "metrics", SHOWN, each(MetricChecks::failedProposals), METRICS),
            check("failed-requests", "metrics", BLOCKS, each(MetricChecks::failedRequests), METRICS),
            check("peer-send-failures", "metrics", SHOWN, MetricChecks::peerSend, METRICS),
            check("leader-changes", "metrics", NOTICED, MetricChecks::leaderChanges, METRICS),
            check("auth-revision", "metrics", NOTICED, MetricChecks::authRevision, METRICS),
            check("open-files", "metrics", NOTICED, each(MetricChecks::openFiles), METRICS),
            check("host-unreachable", "hosts", SHOWN, HostChecks::uncheckedHost, HOST),
            check("disk-space", "hosts", SHOWN, HostChecks::diskSpace, FREE_SPACE, STATUS),
            check("host-clock", "hosts", SHOWN, HostChecks::hostClock, CLOCK),
            check("stray-files", "hosts", SHOWN, HostChecks::strayFiles, FREE_SPACE, DATA_FILES),
            check("force-new-cluster-flag", "hosts", SHOWN, HostChecks::forceFlag, HOST),
            check("temporary-storage", "hosts", SHOWN, HostChecks::temporaryStorage, HOST),
            check("container-volume", "hosts", SHOWN, HostChecks::volume, HOST),
            check("no-corruption-check", "hosts", SHOWN, HostChecks::corruptionCheck, HOST_FILES),
            check("no-revocation-list", "hosts", SHOWN, HostChecks::revocationList, HOST_FILES),
            check("empty-start", "hosts", SHOWN, HostChecks::emptyStart, HOST_FILES),
            check("repair", "hosts", SHOWN, HostChecks::repair, HOST_FILES),
            check("drift", "hosts", BLOCKS, HostChecks::drift, HOST_FILES));

    private CheckTable() {}

    /** As far as the depth of the evidence covers them. */
    public static List<CheckOutcome> outcomes(ClusterEvidence evidence) {
        return ALL.stream()
                .filter(check -> evidence.subject().ended().isEmpty() && check.isCovered(evidence))
                .map(check -> check.outcome(evidence))
                .toList();
    }

    public static List<String> ids() {
        return ALL.stream().map(RoutineCheck::id).toList();
    }

    /** For a detector that has the repair for the check {@code id}; the worst comes first. */
    static List<Finding> findings(String id, ClusterEvidence evidence) {
        return ALL.get(ids().indexOf(id)).findings(evidence);
    }

    /** @param sound whether all invariants hold */
    static List<Problem> blockers(ClusterEvidence evidence, boolean sound) {
        return ALL.stream()
                .filter(check -> check.counts(evidence, sound) && evidence.quorum())
                .flatMap(check -> check.blocker(evidence).stream())
                .toList();
    }

    static List<Cause> warnings(ClusterEvidence evidence, boolean sound) {
        return ALL.stream()
                .filter(check -> check.counts(evidence, sound))
                .flatMap(check -> check.warning(evidence).stream())
                .toList();
    }

    private static RoutineCheck check(
            String id, String topic, RoutineCheck.Weight weight, Check<ExaminedCluster> check, CheckInput... inputs) {
        return new RoutineCheck(id, topic, weight, check, List.of(inputs));
    }

    /** A condition of which the output says whether it was checked, even if it was not found. */
    private static RoutineCheck condition(ClusterCondition condition, String topic, CheckInput input) {
        return check(condition.id(), topic, SHOWN, (_, _) -> {}, input);
    }

    private static Check<ExaminedCluster> each(Check<MemberReadings> check) {
        return (cluster, findings) ->
                cluster.evidence().readings().members().forEach(member -> check.check(member, findings));
    }
}
