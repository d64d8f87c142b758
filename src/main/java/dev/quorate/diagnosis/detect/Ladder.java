package dev.quorate.diagnosis.detect;

import static dev.quorate.diagnosis.detect.Detector.firstOf;
import static dev.quorate.diagnosis.detect.Detector.unless;
import static dev.quorate.diagnosis.detect.Detector.withQuorum;
import static dev.quorate.diagnosis.detect.Detector.withoutQuorum;

import java.util.List;

/** Everything that can choose a step. The position in a list is the only relation between two entries. */
final class Ladder {

    private static final Detector COPIES = firstOf(
            withQuorum(CopyDetectors::renamed), CopyDetectors::displaced, withQuorum(CopyDetectors::besideOriginal));

    /**
     * What must hold for a cluster, in the order of the repairs. The first that is violated gives the repair, and the first that has a
     * condition gives the verdict. The others wait for the next diagnosis, unless that repair asks for {@code Repairs.next}.
     */
    static final List<Detector> INVARIANTS = List.of(
            // Quorate may work on the hosts, and no recovery is half done.
            KubernetesDetectors::ownerMustAct,
            RecoveryDetectors::unfinished,
            KubernetesDetectors::resetUnfinished,
            // There is one history.
            firstOf(
                    SplitDetectors::restoredSeparately,
                    SplitDetectors::startedAlone,
                    SplitDetectors::oldCluster,
                    SplitDetectors::separateClusters,
                    withQuorum(SplitDetectors::outnumbered)),
            // The members accept this user and each other.
            AccessDetectors::lockedOut,
            AccessDetectors::certificatesExpired,
            AccessDetectors::certificatesRejected,
            SplitDetectors::foreignEndpoints,
            // Each member runs under its own ID, with sound data.
            COPIES,
            DamageDetectors::servesDamaged,
            // The data is complete, and the same on all members.
            firstOf(withQuorum(RunDetectors::missingDisks), RunDetectors::otherData),
            withQuorum(DataDetectors::olderData),
            withQuorum(DataDetectors::corrupt),
            // Members that run can respond, and those that were added have joined.
            firstOf(LoadDetectors::stalledDisks, LoadDetectors::silenced),
            JoinDetector::added,
            // There is a quorum: the cheapest way to one comes first, after the reasons not to start anything.
            withoutQuorum(
                    AccessDetectors::notPermitted,
                    QuorumDetectors::hostsUnknown,
                    LostDataDetectors::hiddenInContainer,
                    QuorumDetectors::notCreated,
                    FirstStartDetector::neverFormed,
                    SplitDetectors::restoredWithOtherIds,
                    QuorumDetectors::unanswered,
                    LostDataDetectors::rolledBack,
                    LostDataDetectors::majorityBehind,
                    QuorumDetectors::startable,
                    LostDataDetectors::unreadable,
                    LostDataDetectors::quorumLost,
                    LostDataDetectors::dataLost,
                    LostDataDetectors::nothingAnswers),
            // Writes succeed.
            withQuorum(ServingDetectors::writesHang),
            withQuorum(ServingDetectors::noSpace),
            // Every member passes the proof at its own address. MemberAdvice has the rungs.
            firstOf(RecordDetectors::replacementOpen, withQuorum(LoadDetectors::transfer)),
            withQuorum(ServingDetectors::degraded),
            withQuorum(ServingDetectors::cutOff),
            firstOf(withQuorum(ServingDetectors::misplaced), withQuorum(ServingDetectors::partlyHidden)),
            withQuorum(ServingDetectors::refusing),
            // The members have the votes that the list shows, room for their logs, one version, and answer in time.
            firstOf(
                    withQuorum(RiskDetectors::incompleteLearner),
                    withQuorum(RiskDetectors::votesDiffer),
                    withQuorum(RiskDetectors::unfinishedJoin)),
            RiskDetectors::fullDisk,
            withQuorum(ServingDetectors::mixedVersions),
            withQuorum(ServingDetectors::slowLeader),
            withQuorum(LoadDetectors::timeouts),
            // It is still the history on record.
            firstOf(withQuorum(RunDetectors::newVolume), withQuorum(DataDetectors::replacedData)),
            withQuorum(ServingDetectors::available));

    /** Faults of the hosts and the network. No rung cures them, so their manual steps come first. */
    static final List<Detector> OBSTACLES = List.of(
            SettingDetectors::otherDirectory,
            RiskDetectors::clocks,
            PeerDetectors::unresolvedNames,
            firstOf(
                    PeerDetectors::misdirectedNames,
                    UrlDetectors::peerUrls,
                    PeerDetectors::blockedPorts,
                    SettingDetectors::proxy,
                    unless(COPIES, PeerDetectors::unstableLinks),
                    PeerDetectors::stalledConnections),
            firstOf(
                    UrlDetectors::clientUrls,
                    PeerDetectors::closedClientPorts,
                    withoutQuorum(UrlDetectors::frontedByProxy)),
            RiskDetectors::crashes,
            RiskDetectors::processes,
            evidence -> KubernetesDetectors.kubeletsExpired(evidence, false),
            StartDetectors::forceFlag);

    /** What keeps a member from starting. The continuation of a recovery checks that itself. */
    static final List<Detector> START_OBSTACLES = List.of(RunDetectors::reports, StartDetectors::obstacles);

    /** What can wait until after the repair. */
    static final List<Detector> LATER = List.of(
            RecoveryDetectors::toFinish,
            KubernetesDetectors::certificatesExpired,
            KubernetesDetectors::apiServersStopped,
            evidence -> KubernetesDetectors.kubeletsExpired(evidence, true),
            KubernetesDetectors::notAdopted,
            RiskDetectors::quota,
            NameDetector::unusable,
            withQuorum(UrlDetectors::mixedPeerSchemes),
            RecordDetectors::recoveryRecorded,
            LoadDetectors::load);

    /** What a fault could have caused, so it counts only if all invariants hold. */
    static final List<Detector> WITHOUT_FAULT =
            List.of(SettingDetectors::tokens, AccessDetectors::handshake, LoadDetectors::refusals);

    /** For a healthy cluster. Each is offered only if there is nothing else to do. */
    static final List<Detector> OFFERS = List.of(
            RiskDetectors::recurringErrors,
            withQuorum(PrecautionDetector::missing),
            RiskDetectors::temporaryStorage,
            LoadDetectors::gatewayOff);

    private Ladder() {}
}
