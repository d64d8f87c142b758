package dev.quorate.diagnosis.rules;

import static dev.quorate.diagnosis.rules.Rule.also;
import static dev.quorate.diagnosis.rules.Rule.always;
import static dev.quorate.diagnosis.rules.Rule.then;
import static dev.quorate.diagnosis.rules.Rule.withQuorum;
import static dev.quorate.diagnosis.rules.Rule.withoutQuorum;

import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Optional;

/**
 * The table of rules. To add a condition, add a constant to {@link ClusterCondition} and a rule to this table.
 *
 * <p>The first rule that matches names the condition and gives the advice. Later matches are findings too, and can raise the
 * severity. The rules that begin with {@code also} add to the diagnosis, whatever its condition is. Only those that begin with
 * {@code then} can see the diagnosis so far.
 */
public final class DiagnosisRules {
    private static final List<Rule> RULES = List.of(
            // What keeps the members from working together, or from being seen.
            always(SplitRules::restoredSeparately),
            always(SplitRules::startedAlone),
            always(SplitRules::oldCluster),
            always(SplitRules::separateClusters),
            always(AccessRules::lockedOut),
            always(AccessRules::certificatesExpired),
            always(AccessRules::certificatesRejected),
            always(SplitRules::foreignEndpoints),
            // What endangers data.
            withQuorum(StartRules::renamedByCopy),
            withQuorum((evidence, _) -> StartRules.displacedByCopy(evidence)),
            withQuorum(DataRules::olderData),
            withQuorum(DataRules::corrupt),
            // Why there is no quorum, from the cheapest repair to the most expensive.
            withoutQuorum(QuorumRules::hostsUnknown),
            withoutQuorum(QuorumRules::notCreated),
            withoutQuorum(StartRules::displacedByCopy),
            withoutQuorum(QuorumRules::unanswered),
            withoutQuorum(LostDataRules::rolledBack),
            withoutQuorum(LostDataRules::majorityBehind),
            withoutQuorum(QuorumRules::moved),
            withoutQuorum(QuorumRules::diskFull),
            withoutQuorum(QuorumRules::misconfigured),
            withoutQuorum(StartRules::cannotStart),
            withoutQuorum(QuorumRules::leaderless),
            withoutQuorum(QuorumRules::stopped),
            withoutQuorum(LostDataRules::unreadable),
            withoutQuorum(LostDataRules::quorumLost),
            withoutQuorum(LostDataRules::dataLost),
            withoutQuorum(LostDataRules::nothingAnswers),
            // What stops writes, then what costs votes, then what costs speed.
            withQuorum(ServingRules::writesHang),
            withQuorum(ServingRules::noSpace),
            withQuorum(ServingRules::partlyHidden),
            withQuorum(ServingRules::degraded),
            withQuorum(ServingRules::cutOff),
            withQuorum(ServingRules::fullDisk),
            withQuorum(ServingRules::mixedVersions),
            withQuorum(ServingRules::slowLeader),
            withQuorum(ServingRules::healthy),
            // What applies in addition.
            also(StartRules::obstacles),
            then(RunRules::problems),
            then(StartRules::forceFlag),
            then(DataRules::replacedData),
            then(RecordRules::foundEarlier),
            then(RecoveryRules::unfinished),
            then(LostDataRules::roomForRecovery),
            then(LearnerRules::blockRejoin),
            then(KubernetesRules::certificatesExpired),
            then(KubernetesRules::apiServersStopped),
            also(KubernetesRules::hostObstacles),
            also(KubernetesRules::kubeletsExpired),
            also(KubernetesNodeRules::reinstalled),
            also(KubernetesNodeRules::notAdopted),
            then(PeerRules::stalledConnections),
            also(PeerRules::closedClientPorts),
            also(PeerRules::blockedPorts),
            also(PeerRules::unresolvedNames),
            also(PeerRules::seenFromHere),
            also(RiskRules::quota),
            also(RiskRules::clocks),
            then(RiskRules::unverified),
            then(RunRules::forPods),
            also(RecordRules::recoveryOpen),
            then(RecordRules::failedRepair),
            then(EndpointRules::procedures),
            then(EndpointRules::replacementOpen),
            then(DryRunRules::refused));

    private DiagnosisRules() {}

    public static Assessment assess(ClusterEvidence evidence) {
        return assess(evidence, List.of());
    }

    /** @param blockers what the checks of {@code doctor} have found in a cluster that these rules call healthy */
    public static Assessment assess(ClusterEvidence evidence, List<Finding> blockers) {
        var diagnosis = new DiagnosisBuilder(evidence);
        for (Rule rule : RULES) {
            rule.addTo(diagnosis);
        }
        RiskRules.blockers(evidence, blockers).ifPresent(diagnosis::add);
        return diagnosis.assessment();
    }

    /** The diagnosis of {@code result} alone, without any record. */
    public static Diagnosis diagnose(ProbeResult result) {
        return assess(ClusterEvidence.ofEndpoints(
                        result, "", ServingEvidence.NONE, Optional.empty(), LocalRecords.NONE))
                .diagnosis();
    }
}
