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
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.finding.Check;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The table of everything that is checked. The detectors come first, in no particular order. The findings of one severity are shown in
 * the order of the other rows: first those that cause others.
 */
public final class Detectors {

    /** Whether the paths that clients use work. */
    public static final String CLIENT_PATHS = "client-paths";

    interface Row extends Function<ClusterEvidence, Result> {}

    /** @param outcomes of the rows that have an ID, as far as the depth of the evidence covers them */
    public record Result(List<Problem> problems, List<CheckOutcome> outcomes) {}

    private static final List<Row> ALL = List.of(
            always(AccessDetectors::certificatesExpired),
            always(AccessDetectors::certificatesRejected),
            withQuorum(AccessDetectors::handshake),
            always(AccessDetectors::lockedOut),
            withoutQuorum(AccessDetectors::notPermitted),
            withQuorum(CopyDetectors::besideOriginal),
            withQuorum((evidence, _) -> CopyDetectors.displaced(evidence)),
            withoutQuorum(CopyDetectors::displaced),
            withQuorum(CopyDetectors::renamed),
            always(DamageDetectors::servesDamaged),
            withoutQuorum(DamageDetectors::restartsOnDamage),
            withQuorum(DataDetectors::corrupt),
            withQuorum(DataDetectors::olderData),
            withQuorum(DataDetectors::replacedData),
            withoutQuorum(FirstStartDetector::neverFormed),
            always(JoinDetector::added),
            always(KubernetesDetectors::apiServersStopped),
            always(KubernetesDetectors::certificatesExpired),
            always(KubernetesDetectors::kubeletsExpired),
            always(KubernetesDetectors::notAdopted),
            always(KubernetesDetectors::ownerMustAct),
            always(KubernetesDetectors::reinstalled),
            always(LoadDetectors::gateways),
            always(LoadDetectors::load),
            always(LoadDetectors::refusals),
            always(LoadDetectors::silenced),
            always(LoadDetectors::stalledDisks),
            withQuorum(LoadDetectors::timeouts),
            withQuorum(LoadDetectors::transfer),
            always(RiskDetectors::recurringErrors),
            withoutQuorum(LostDataDetectors::dataLost),
            withoutQuorum(LostDataDetectors::majorityBehind),
            withoutQuorum(LostDataDetectors::nothingAnswers),
            withoutQuorum(LostDataDetectors::quorumLost),
            withoutQuorum(LostDataDetectors::rolledBack),
            withoutQuorum(LostDataDetectors::unreadable),
            always(NameDetector::unusable),
            always(PeerDetectors::blockedPorts),
            always(PeerDetectors::closedClientPorts),
            always(PeerDetectors::misdirectedNames),
            always(PeerDetectors::packetLoss),
            always(PeerDetectors::seenFromHere),
            always(PeerDetectors::stalledConnections),
            always(PeerDetectors::unresolvedNames),
            always(PeerDetectors::unstableLinks),
            withQuorum(PrecautionDetector::missing),
            withoutQuorum(QuorumDetectors::diskFull),
            withoutQuorum(QuorumDetectors::hostsUnknown),
            withoutQuorum(QuorumDetectors::leaderless),
            withoutQuorum(QuorumDetectors::misconfigured),
            withoutQuorum(QuorumDetectors::moved),
            withoutQuorum(QuorumDetectors::notCreated),
            withoutQuorum(QuorumDetectors::stopped),
            withoutQuorum(QuorumDetectors::unanswered),
            always(RecordDetectors::foundEarlier),
            always(RecordDetectors::recoveryRecorded),
            always(RecordDetectors::operationUnfinished),
            several(RecordDetectors::replacementOpen),
            always(RecordDetectors::snapshotGiven),
            several(RecoveryDetectors::unfinished),
            always(RiskDetectors::crashes),
            withQuorum(RiskDetectors::incompleteLearner),
            always(RiskDetectors::processes),
            withQuorum(RiskDetectors::votesDiffer),
            withQuorum(RiskDetectors::unfinishedJoin),
            always(RiskDetectors::unverified),
            withQuorum(RunDetectors::newVolume),
            always(RunDetectors::otherData),
            several(RunDetectors::reports),
            withQuorum(RunDetectors::missingDisks),
            withQuorum(ServingDetectors::available),
            withQuorum(ServingDetectors::cutOff),
            withQuorum(ServingDetectors::degraded),
            withQuorum(ServingDetectors::mixedVersions),
            withQuorum(ServingDetectors::noSpace),
            withQuorum(ServingDetectors::partlyHidden),
            withQuorum(ServingDetectors::slowLeader),
            withQuorum(ServingDetectors::writesHang),
            always(SettingDetectors::disagreements),
            withQuorum(SettingDetectors::neverGrown),
            always(SettingDetectors::onlyLocalhost),
            always(SettingDetectors::otherDirectory),
            always(SettingDetectors::proxy),
            withQuorum(SettingDetectors::smallQuota),
            withQuorum(SettingDetectors::tokens),
            always(SplitDetectors::foreignEndpoints),
            always(SplitDetectors::oldCluster),
            always(SplitDetectors::restoredSeparately),
            withoutQuorum(SplitDetectors::restoredWithOtherIds),
            always(SplitDetectors::separateClusters),
            always(SplitDetectors::startedAlone),
            withoutQuorum(StartDetectors::cannotStart),
            always(StartDetectors::obstacles),
            withQuorum(UrlDetectors::addedWithOtherUrl),
            withQuorum(UrlDetectors::clientUrls),
            always(UrlDetectors::createdWithDefaults),
            withoutQuorum(UrlDetectors::frontedByProxy),
            always(UrlDetectors::localClientsOnly),
            withQuorum(UrlDetectors::mixedClientSchemes),
            withQuorum(UrlDetectors::mixedPeerSchemes),
            always(UrlDetectors::peerUrls),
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
            check("quota", "database size", SHOWN, DatabaseChecks::quota, QUOTA).judgedBy(RiskDetectors::quota),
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
            check("disk-space", "hosts", SHOWN, HostChecks::diskSpace, FREE_SPACE, STATUS)
                    .judgedBy(RiskDetectors::fullDisk),
            check("host-clock", "hosts", SHOWN, HostChecks::hostClock, CLOCK).judgedBy(RiskDetectors::clocks),
            check("stray-files", "hosts", SHOWN, HostChecks::strayFiles, FREE_SPACE, DATA_FILES),
            check("force-new-cluster-flag", "hosts", SHOWN, HostChecks::forceFlag, HOST)
                    .judgedBy(StartDetectors::forceFlag),
            check("temporary-storage", "hosts", SHOWN, HostChecks::temporaryStorage, HOST)
                    .judgedBy(RiskDetectors::temporaryStorage),
            check("container-volume", "hosts", SHOWN, HostChecks::volume, HOST),
            check("no-corruption-check", "hosts", SHOWN, HostChecks::corruptionCheck, HOST_FILES),
            check("no-revocation-list", "hosts", SHOWN, HostChecks::revocationList, HOST_FILES),
            check("empty-start", "hosts", SHOWN, HostChecks::emptyStart, HOST_FILES),
            check("repair", "hosts", SHOWN, HostChecks::repair, HOST_FILES),
            check("drift", "hosts", BLOCKS, HostChecks::drift, HOST_FILES));

    private Detectors() {}

    public static Result run(ClusterEvidence evidence) {
        Optional<Problem> ended = RecordDetectors.ended(evidence);
        if (ended.isPresent()) {
            // Every row would compare the hosts with a cluster that no longer exists.
            return new Result(List.of(ended.get()), List.of());
        }
        List<Result> results = ALL.stream().map(row -> row.apply(evidence)).toList();
        return new Result(
                results.stream().flatMap(each -> each.problems().stream()).toList(),
                results.stream().flatMap(each -> each.outcomes().stream()).toList());
    }

    public static List<String> ids() {
        return ALL.stream()
                .filter(RoutineCheck.class::isInstance)
                .map(row -> ((RoutineCheck) row).id())
                .toList();
    }

    private static RoutineCheck check(
            String id, String topic, RoutineCheck.Weight weight, Check<ExaminedCluster> check, CheckInput... inputs) {
        return new RoutineCheck(id, topic, weight, check, List.of(inputs), Optional.empty());
    }

    /** A condition of which the output says whether it was checked, even if it was not found. */
    private static Row condition(ClusterCondition condition, String topic, CheckInput input) {
        return check(condition.id(), topic, SHOWN, (_, _) -> {}, input);
    }

    private static Check<ExaminedCluster> each(Check<MemberReadings> check) {
        return (cluster, findings) ->
                cluster.evidence().readings().members().forEach(member -> check.check(member, findings));
    }

    private static Row several(Function<ClusterEvidence, Stream<Problem>> detector) {
        return evidence -> new Result(detector.apply(evidence).toList(), List.of());
    }

    private static Row always(Function<ClusterEvidence, Optional<Problem>> detector) {
        return several(evidence -> detector.apply(evidence).stream());
    }

    private static Row withQuorum(BiFunction<ClusterEvidence, ClusterState, Optional<Problem>> detector) {
        return always(evidence ->
                evidence.state().filter(ClusterState::quorum).flatMap(state -> detector.apply(evidence, state)));
    }

    private static Row withoutQuorum(Function<ClusterEvidence, Optional<Problem>> detector) {
        return always(evidence -> lacksQuorum(evidence) ? detector.apply(evidence) : Optional.empty());
    }

    /**
     * Hanging writes are a lost quorum if the files of too many members are damaged. If etcd refuses to report any status to this
     * user, nothing is known about the quorum.
     */
    private static boolean lacksQuorum(ClusterEvidence evidence) {
        if (evidence.quorum()) {
            return evidence.hosts()
                    && evidence.state().orElseThrow().writesHang()
                    && !evidence.votesAtBest().present();
        }
        return evidence.loginRefusal().isEmpty()
                || evidence.state().filter(state -> state.refusal().isEmpty()).isPresent();
    }
}
