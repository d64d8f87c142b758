package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Isolation;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.PeerProxy;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.QuotaUse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detectors for settings that disagree. Most disagreements are only reported, because what they do to clients is not known. */
final class SettingDetectors {

    /** More would hide the fault, and {@code doctor} shows all. */
    private static final int MAX_SETTINGS = 5;

    private static final String QUOTA = Setting.QUOTA_BACKEND_BYTES.flag();

    private SettingDetectors() {}

    static Optional<Problem> disagreements(ClusterEvidence evidence) {
        Map<String, List<Finding>> findings = evidence.settings().findings();
        List<String> settings = List.copyOf(findings.keySet());
        List<Cause> causes = findings.values().stream()
                .limit(MAX_SETTINGS)
                .flatMap(List::stream)
                .map(SettingDetectors::cause)
                .collect(Collectors.toCollection(ArrayList::new));
        if (settings.size() > MAX_SETTINGS) {
            causes.add(Cause.fact(
                    Cause.Kind.SETTING,
                    "doctor also reports " + String.join(", ", settings.subList(MAX_SETTINGS, settings.size()))));
        }
        if (evidence.subject().unknown().isEmpty()) {
            evidence.site().runs().cluster().ifPresent(cluster -> causes.addAll(unlikeClusterFile(evidence, cluster)));
        }

        return Problem.ifAny(ProblemKind.SETTINGS_DISAGREE, causes, Repair.NONE);
    }

    /** In a larger cluster, an outdated list is usual. */
    static Optional<Problem> neverGrown(ClusterEvidence evidence, ClusterState state) {
        if (evidence.members().size() > 1
                || evidence.client().identities().anyMatch(EndpointEvidence.Identity::hasDefaultMembership)) {
            return Optional.empty();
        }
        String member = state.members().getFirst().name();
        return evidence.settings()
                .effective(member, Setting.INITIAL_CLUSTER)
                .filter(entry -> Stream.of(entry.value().split(","))
                                .map(each -> each.replaceFirst("=.*", ""))
                                .distinct()
                                .count()
                        > 1)
                .map(_ -> Problem.of(
                        ProblemKind.WARNINGS,
                        List.of(
                                Cause.fact(
                                        Cause.Kind.WARNING,
                                        member,
                                        "it is the only member, although its initial-cluster lists others; etcd ignores that setting once it has data, so add members with 'cluster grow' or 'member add'")),
                        Repair.NONE));
    }

    /** Addresses and paths cannot be compared between members. For one that does not serve, the cluster file is the other source. */
    private static List<Cause> unlikeClusterFile(ClusterEvidence evidence, ClusterSpec cluster) {
        Isolation isolation = MemberRuntime.of(cluster).isolation();
        // Data that seems lost may only be in another directory.
        List<String> serving = evidence.fallenFrom().isPresent() ? List.of() : evidence.names(MemberCondition.SERVES);
        List<Cause> causes = new ArrayList<>();
        for (NodeSpec member : cluster.members()) {
            evidence.settings()
                    .of(member.name())
                    .filter(found -> !serving.contains(found.member()))
                    .flatMap(found ->
                            isolation.settingsOfProcess(cluster, member).map(found::unlike))
                    .filter(differences -> !differences.isEmpty())
                    .map(differences -> "not as in the cluster file: " + SettingEntry.list(differences))
                    .ifPresent(text -> causes.add(Cause.fact(Cause.Kind.SETTING, member.name(), text)));
        }
        return causes;
    }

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
                new MemberAddresses(evidence)
                        .wanted(member)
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
        return Problem.when(
                !remedies.isEmpty(), ProblemKind.OTHER_DIRECTORY, Repair.each(Action.CHANGE_SETTING, remedies));
    }

    /** The member may have its data where its own settings say, which a repair would not use. */
    private static Optional<String> movedData(ClusterEvidence evidence, MemberEvidence member) {
        return new MemberAddresses(evidence)
                .wanted(member)
                .flatMap(wanted ->
                        evidence.settings().of(member.name()).flatMap(found -> found.unusedDirectory(wanted, false)))
                .map(setting ->
                        "Quorate found no data at %s, but the host's settings have another directory; if you have moved the data there, put it in the cluster file too and run 'cluster up --update-file'; otherwise change the setting back"
                                .formatted(setting));
    }

    /** {@code cluster up} restarts a silent member only if the others have a quorum, or if both its ports are closed to other hosts. */
    static Optional<Problem> onlyLocalhost(ClusterEvidence evidence) {
        List<Cause> causes = new ArrayList<>();
        Map<String, String> remedies = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members(Set.of(MemberCondition.RUNS, MemberCondition.UNSEEN)::contains)) {
            Map<String, String> local = new MemberAddresses(evidence)
                    .wanted(member)
                    .flatMap(_ -> evidence.site().runs().cluster())
                    .flatMap(cluster ->
                            evidence.settings().of(member.name()).map(found -> found.onlyAtLocalhost(cluster)))
                    .orElse(Map.of());
            boolean restarted = member.misconfigured()
                    && evidence.conditionOf(member) == MemberCondition.RUNS
                    && (evidence.quorum() || local.size() > 1);
            if (!local.isEmpty() && !restarted) {
                local.keySet().forEach(option -> causes.add(MemberAddresses.onlyLocal(member.name(), option)));
                remedies.put(member.name(), listenRemedy(evidence, member.name(), local));
            }
        }
        return Problem.ifAny(ProblemKind.ONLY_LOCALHOST, causes, Repair.each(Action.CHANGE_SETTING, remedies));
    }

    /** The address may be written already, without effect. */
    private static String listenRemedy(ClusterEvidence evidence, String member, Map<String, String> local) {
        return evidence.settings().of(member).stream()
                .flatMap(found -> found.entries().stream())
                .filter(entry -> local.containsKey(entry.setting())
                        && !entry.reason().isEmpty()
                        && entry.value().contains(local.get(entry.setting())))
                .findFirst()
                .map(entry -> "%s in %s has no effect; %s"
                        .formatted(entry.setting(), entry.source(), SettingComparison.remedy(entry)))
                .orElseGet(() -> local.entrySet().stream()
                        .map(each -> "the address of " + each.getValue() + " to " + each.getKey())
                        .collect(Collectors.joining(" and ", "add ", ", advertise that URL, and restart etcd")));
    }

    /** Quorate's own requests succeed, because it logs in again whenever a member rejects its token. */
    static Optional<Problem> tokens(ClusterEvidence evidence, ClusterState state) {
        if (!evidence.client().load().hasLogins()) {
            return Optional.empty();
        }
        return Problem.ifAny(
                ProblemKind.TOKENS_REJECTED,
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
                ProblemKind.PEERS_USE_PROXY,
                findings.stream().map(SettingDetectors::cause).toList(),
                Repair.of(
                        Action.CHANGE_SETTING,
                        blamed.stream().map(PeerProxy::member).toList(),
                        findings.getFirst().remedy())));
    }

    /** The fullest member would have room with a quota that another member has, or that is written for it without effect. */
    static Optional<Problem> smallQuota(ClusterEvidence evidence, ClusterState state) {
        Optional<QuotaUse> fullest =
                QuotaUse.fullest(state, evidence.client().serving().quotas());
        if (fullest.flatMap(QuotaUse::severity).isEmpty()) {
            return Optional.empty();
        }
        QuotaUse use = fullest.get();
        SettingComparison settings = evidence.settings();
        Stream<SettingEntry> written = settings.of(use.member()).stream().flatMap(member -> member.entries().stream());
        Stream<SettingEntry> others = settings.members().stream().flatMap(member -> member.effective(QUOTA).stream());
        return Stream.concat(written, others)
                .filter(entry -> entry.setting().equals(QUOTA) && bytes(entry) > use.quota())
                .filter(entry -> new QuotaUse(use.member(), use.size(), bytes(entry))
                        .severity()
                        .isEmpty())
                .findFirst()
                .map(larger -> raise(evidence, use, larger, state.raised(Alarm.Type.NOSPACE)));
    }

    private static Problem raise(ClusterEvidence evidence, QuotaUse use, SettingEntry larger, boolean alarm) {
        List<String> small = evidence.settings().members().stream()
                .filter(member -> member.effective(QUOTA)
                        .filter(entry -> bytes(entry) < bytes(larger))
                        .isPresent())
                .map(ObservedSettings::member)
                .toList();
        String how = larger.status() == SettingEntry.Status.IN_EFFECT
                ? "raise %s to %s, as on the other members, and restart the member".formatted(QUOTA, larger.value())
                : "to get %s=%s, %s".formatted(QUOTA, larger.value(), SettingComparison.remedy(larger));
        String rest = (small.size() > 1 ? " (one at a time)" : "") + (alarm ? "; then run 'alarm disarm'" : "");
        Problem problem = Problem.of(
                ProblemKind.QUOTA_TOO_SMALL,
                MemberCauses.fullest(evidence),
                repairs -> RepairOptions.of(
                                larger.status() == SettingEntry.Status.IN_EFFECT && isInClusterFile(evidence, use)
                                        ? repairs.space()
                                                .raiseQuota(Collections.max(evidence.client()
                                                        .serving()
                                                        .quotas()
                                                        .values()))
                                        : List.of())
                        .or(repairs.step(Action.CHANGE_SETTING, small, how + rest)));
        boolean full = use.severity().equals(Optional.of(Severity.BLOCKER));
        return full && !alarm ? problem.named(ClusterCondition.ALMOST_FULL) : problem.rated(Severity.WARNING);
    }

    /** A quota that has another source may override the one that {@code cluster up} writes. */
    private static boolean isInClusterFile(ClusterEvidence evidence, QuotaUse use) {
        return evidence.members().stream()
                .filter(member -> member.name().equals(use.member()))
                .flatMap(member -> new MemberAddresses(evidence).wanted(member).stream())
                .anyMatch(wanted ->
                        wanted.get(Setting.QUOTA_BACKEND_BYTES).equals(Optional.of(Long.toString(use.quota()))));
    }

    private static long bytes(SettingEntry quota) {
        return quota.value().matches("\\d{1,18}") ? Long.parseLong(quota.value()) : 0;
    }
}
