package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.UnformedCluster;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.finding.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detectors for what {@link StartRequirements} has found, and for what the next start of a member would do. */
final class StartDetectors {

    /** The process runs, but does not answer this machine. */
    private static final Set<MemberCondition> SILENT = Set.of(MemberCondition.RUNS, MemberCondition.UNSEEN);

    private StartDetectors() {}

    /** Too few members can start for a quorum, although enough of them have their data. */
    static Optional<Problem> cannotStart(ClusterEvidence evidence) {
        Quorum best = evidence.votesAtBest();
        long blocked = evidence.members(MemberCondition::canVote).stream()
                .filter(member -> member.votes()
                        && (member.rejectsSetting()
                                || member.keepsFailing()
                                || obstacles(evidence, member).stream()
                                        .anyMatch(fact -> !fact.is(HostFact.Kind.OTHER_DIRECTORY))))
                .count();
        return Problem.when(
                best.present() && best.healthy() - blocked < best.needed(),
                ProblemKind.CANNOT_START,
                repairs -> RepairOptions.of(repairs.members().startMajority()));
    }

    /** Every other repair of such a member fails until these are done. */
    static Optional<Problem> obstacles(ClusterEvidence evidence) {
        boolean any = !rejecting(evidence).isEmpty()
                || evidence.members().stream()
                        .anyMatch(member -> !obstacles(evidence, member).isEmpty());
        return Problem.when(any, ProblemKind.HOST_PREVENTS_START, Repair.of(StartDetectors::removeObstacles));
    }

    private static List<String> rejecting(ClusterEvidence evidence) {
        return evidence.names(member -> member.rejectsSetting() && keepsSetting(evidence, member));
    }

    /** A member that joins again gets a new initial-cluster, but keeps its other settings. */
    private static boolean keepsSetting(ClusterEvidence evidence, MemberEvidence member) {
        MemberCondition condition = evidence.conditionOf(member);
        if (condition.needsData()) {
            return !new UnformedCluster(evidence).isIncomplete()
                    && evidence.created()
                    && member.known()
                            .filter(KnownLogLine::isAboutInitialCluster)
                            .isEmpty();
        }
        return condition == MemberCondition.STOPPED || (condition == MemberCondition.RUNS && member.keepsFailing());
    }

    private static String settingRemedies(ClusterEvidence evidence) {
        return evidence.members().stream()
                .filter(MemberEvidence::rejectsSetting)
                .map(member -> member.settingRemedy().orElse("correct the setting that etcd rejects"))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static List<Advice> removeObstacles(Repairs repairs) {
        ClusterEvidence evidence = repairs.evidence();
        Map<String, List<String>> byCommand = new LinkedHashMap<>();
        Map<String, String> byHand = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members()) {
            List<HostFact> found = obstacles(evidence, member);
            String manual = found.stream()
                    .filter(each -> each.command().isEmpty())
                    .map(HostFact::remedy)
                    .distinct()
                    .collect(Collectors.joining("; "));
            String commands = found.stream()
                    .map(HostFact::command)
                    .filter(command -> !command.isEmpty())
                    .collect(Collectors.joining(" && "));
            if (!manual.isEmpty()) {
                byHand.put(member.name(), manual);
            }
            if (!commands.isEmpty()) {
                byCommand.computeIfAbsent(commands, _ -> new ArrayList<>()).add(member.name());
            }
        }
        List<Advice> steps = new ArrayList<>(
                Repair.each(Action.REMOVE_OBSTACLE, byHand).plan(repairs).steps());
        List<String> rejecting = rejecting(evidence);
        if (!rejecting.isEmpty()) {
            steps.add(repairs.step(
                    Action.CORRECT_SETTING,
                    rejecting,
                    evidence.subject().unknown().isPresent() ? "" : "in the cluster file, and ",
                    settingRemedies(evidence)));
        }
        byCommand.forEach((command, names) -> steps.add(repairs.machines().repairOwner(names, command)));
        return steps;
    }

    /**
     * Those that no other advice removes. A rebuild creates the user and writes new files with the right owner and permissions, and other rules
     * have the advice for certificates that are known to be expired or rejected.
     */
    private static List<HostFact> obstacles(ClusterEvidence evidence, MemberEvidence member) {
        // The paths in settings that etcd has never accepted are not worth creating.
        boolean neverAccepted = member.failedOnSetting() && new UnformedCluster(evidence).isIncomplete();
        if (member.management().foreign() || !evidence.created() || neverAccepted) {
            return List.of();
        }
        boolean renewed = !evidence.allExpired().isEmpty()
                || member.findings().stream()
                        .anyMatch(found -> !found.certificates().rejected().isEmpty());
        boolean rebuilt = evidence.conditionOf(member).needsData();
        return Stream.concat(member.obstacles().stream(), tooOldToJoin(evidence, member).stream())
                .filter(obstacle -> switch (obstacle.kind()) {
                    case MISSING_DISK, STORAGE -> !member.diskFull();
                    case CERTIFICATE -> !renewed;
                    case OWN_CERTIFICATE, COPIED_DATA, RESET -> false;
                    case SERVER_CERTIFICATE ->
                        !renewed
                                && new MemberAddresses(evidence)
                                        .ofAnother(member.name())
                                        .isEmpty()
                                && SILENT.contains(evidence.conditionOf(member));
                    case OWNER, STORED_URL -> !rebuilt;
                    case PERMISSION -> !rebuilt || obstacle.command().isEmpty();
                    case USER -> !rebuilt || evidence.subject().unknown().isPresent();
                    case ADDRESS -> member.data().isPresent() || !new UnformedCluster(evidence).isIncomplete();
                    case LOCK, PORT -> evidence.site().recovery().isEmpty();
                    default -> true;
                })
                .toList();
    }

    /** With a cluster file, the dry run of its repair finds this. */
    private static Optional<HostFact> tooOldToJoin(ClusterEvidence evidence, MemberEvidence member) {
        Optional<EtcdVersion> own = member.program();
        if (evidence.subject().unknown().isEmpty() || member.data().isPresent() || own.isEmpty()) {
            return Optional.empty();
        }
        return evidence.state()
                .flatMap(state -> state.versions().keySet().stream().findFirst())
                .filter(oldest -> oldest.minor() > own.get().minor())
                .map(oldest -> HostFact.of("too-old-to-join", oldest));
    }

    /** A recovery in place sets the flag itself, for one start. */
    static Optional<Problem> forceFlag(ClusterEvidence evidence, List<Finding> findings) {
        if (evidence.site().recovery().isPresent()) {
            return Optional.empty();
        }
        List<Cause> causes = findings.stream()
                .map(found -> Cause.of(Cause.Kind.FORCE_FLAG, found, found.message()))
                .toList();
        Map<String, String> places = new LinkedHashMap<>();
        evidence.forcedBy().forEach((member, files) -> places.put(member, String.join(" and ", files)));
        return Problem.ifAny(ProblemKind.FORCE_FLAG, causes, Repair.each(Action.REMOVE_FORCE_FLAG, places));
    }
}
