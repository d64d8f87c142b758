package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.PeerProxy;
import dev.quorate.kernel.finding.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Detectors for settings that disagree. Most disagreements are only reported, because what they do to clients is not known. */
final class SettingDetectors {

    private SettingDetectors() {}

    /**
     * A member that is restarted automatically starts as soon as an obstacle is gone, and then creates an empty store in a directory
     * without data. Where nothing else is wrong, {@code cluster up} corrects the directory itself.
     */
    static Optional<Problem> otherDirectory(ClusterEvidence evidence) {
        Map<String, String> remedies = new LinkedHashMap<>();
        boolean lost = evidence.fallenFrom().isPresent();
        for (MemberEvidence member : evidence.members()) {
            if (lost
                    || (member.data().isPresent()
                            && !member.has(HostFact.Kind.OTHER_DIRECTORY)
                            && (member.diskFull() || !member.obstacles().isEmpty()))) {
                new RosterRow(evidence, member)
                        .wanted()
                        .flatMap(wanted -> evidence.settings()
                                .of(member.name())
                                .flatMap(found -> found.unusedDirectory(wanted, member.misconfigured())))
                        .ifPresent(setting -> remedies.put(
                                member.name(),
                                "set %s again, %s (if you have moved the data, correct the cluster file and run 'cluster up --update-file' instead)"
                                        .formatted(
                                                setting,
                                                lost
                                                        ? "where the missing data probably is, and restart etcd; later writes remain only in the other directory"
                                                        : "or etcd will start without its data")));
            } else if (evidence.conditionOf(member) == MemberCondition.EMPTY && member.misconfigured()) {
                movedData(evidence, member).ifPresent(remedy -> remedies.put(member.name(), remedy));
            }
        }
        return Problem.when(!remedies.isEmpty(), Repair.each(Action.CHANGE_SETTING, remedies));
    }

    /** The member may have its data where its own settings say, which a repair would not use. */
    private static Optional<String> movedData(ClusterEvidence evidence, MemberEvidence member) {
        return new RosterRow(evidence, member)
                .wanted()
                .flatMap(wanted ->
                        evidence.settings().of(member.name()).flatMap(found -> found.unusedDirectory(wanted, false)))
                .map(setting ->
                        "Quorate found no data at %s, but the host's settings have another directory; if you have moved the data there, put it in the cluster file too and run 'cluster up --update-file'; otherwise change the setting back"
                                .formatted(setting));
    }

    /** Quorate's own requests succeed, because it logs in again whenever a member rejects its token. */
    static Optional<Problem> tokens(ClusterEvidence evidence) {
        if (!evidence.client().load().hasLogins()) {
            return Optional.empty();
        }
        return Problem.ifAny(
                ClusterCondition.AT_RISK,
                evidence.settings().findings().getOrDefault(ObservedSettings.TOKEN_KEY, List.of()).stream()
                        .map(SettingDetectors::cause)
                        .toList(),
                Repair.of(
                        Action.REPAIR_CONNECTION,
                        List.of(),
                        "give all members the same auth-token keys and restart them one at a time, because they reject each other's login tokens"));
    }

    private static Cause cause(Finding finding) {
        return Cause.of(Cause.Kind.SETTING, finding, finding.message());
    }

    /** A proxy may work. It is blamed if a quorum of members runs, and one at either end of it takes no part. */
    static Optional<Problem> proxy(ClusterEvidence evidence) {
        List<String> apart = MemberEvidence.names(evidence.members(
                condition -> condition == MemberCondition.RUNS || condition == MemberCondition.NO_LEADER));
        List<PeerProxy> blamed = evidence.settings().proxies().stream()
                .filter(proxy -> apart.contains(proxy.member())
                        || proxy.peers().keySet().stream().anyMatch(apart::contains))
                .toList();
        if (blamed.isEmpty() || evidence.tooFewRun()) {
            return Optional.empty();
        }
        List<Finding> findings = blamed.stream()
                .map(proxy -> proxy.finding(evidence.settings().peerUrls().values()))
                .toList();
        return Optional.of(Problem.of(
                findings.stream().map(SettingDetectors::cause).toList(),
                Repair.of(
                        Action.CHANGE_SETTING,
                        blamed.stream().map(PeerProxy::member).toList(),
                        findings.getFirst().remedy())));
    }
}
