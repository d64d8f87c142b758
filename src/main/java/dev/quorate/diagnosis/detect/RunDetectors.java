package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.UnformedCluster;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.session.health.ClusterState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The detector for what a container engine or Kubernetes reports. */
final class RunDetectors {

    private RunDetectors() {}

    /** A report that has a remedy is an obstacle, because the other advice would fail or not last. */
    static Optional<Problem> reports(ClusterEvidence evidence) {
        Map<String, String> remedies = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members()) {
            evidence.site().runs().of(member).stream()
                    .filter(problem -> comesFirst(evidence, member, problem))
                    .forEach(problem -> remedies.putIfAbsent(member.name(), problem.remedy()));
        }
        return remedies.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.of(causes(evidence), Repair.each(Action.REMOVE_OBSTACLE, remedies)));
    }

    static List<Cause> causes(ClusterEvidence evidence) {
        Stream<Cause> reports = evidence.members().stream()
                .flatMap(member -> evidence.site().runs().of(member).stream()
                        .filter(problem -> problem.kind() != HostFact.Kind.READY
                                || evidence.denial().isPresent())
                        .flatMap(problem -> cause(member, problem).stream()));
        return Stream.concat(ofVolume(evidence).stream(), reports).toList();
    }

    /** A minority without its disks has got the data again from the others, so it is only reported. */
    static Optional<Problem> missingDisks(ClusterEvidence evidence, ClusterState state) {
        List<String> names = evidence.reporting(HostFact.Kind.MISSING_DISK);
        List<Cause> causes = MemberCauses.ofFiles(evidence).stream()
                .filter(cause -> names.contains(cause.member()))
                .toList();
        return names.size() < state.votes().needed()
                ? Optional.empty()
                : Problem.ifAny(ClusterCondition.DISK_MISSING, causes, Repair.of(Action.MOUNT_DISK, names));
    }

    /** An only member has nobody to compare its data with. Once clients or a restore have filled its store, a released volume is only named. */
    static Optional<Problem> newVolume(ClusterEvidence evidence, ClusterState state) {
        return evidence.fallenFrom().isEmpty() && state.leaderRevision().equals(Optional.of(1L))
                ? Problem.ifAny(
                        ClusterCondition.REPLACED_DATA,
                        ofVolume(evidence),
                        repairs -> RepairOptions.of(repairs.rebuild().fromReleasedVolume())
                                .or(repairs.step(Action.LIST_SNAPSHOTS)))
                : Optional.empty();
    }

    private static List<Cause> ofVolume(ClusterEvidence evidence) {
        return evidence.site().runs().first(HostFact.Kind.NEW_VOLUME).stream()
                .filter(volume -> volume.hasRemedy() || isEmpty(evidence))
                .map(volume -> Cause.fact(
                        Cause.Kind.DATA_REPLACED, evidence.members().getFirst().name(), volume.what()))
                .toList();
    }

    private static boolean isEmpty(ClusterEvidence evidence) {
        return evidence.fallenFrom().isPresent()
                || evidence.state().flatMap(ClusterState::leaderRevision).orElse(1L) == 1;
    }

    private static Optional<Cause> cause(MemberEvidence member, HostFact problem) {
        boolean quoted = !member.lastError().isEmpty();
        Optional<Cause.Kind> kind = switch (problem.kind()) {
            case STOPPED, HUNG -> Optional.of(Cause.Kind.NOT_RUNNING);
            case EXITED, OUT_OF_MEMORY, PROBE_FAILED -> Optional.of(Cause.Kind.PROCESS_EXIT);
            case BLOCKED, DATA_OUT_OF_REACH -> Optional.of(Cause.Kind.HOST_OBSTACLE);
            case LAST_WORDS -> quoted ? Optional.empty() : Optional.of(Cause.Kind.LOG_ENTRY);
            case OUTDATED -> Optional.of(Cause.Kind.SETTING);
            case READY -> Optional.of(Cause.Kind.ACTIVITY);
            default -> Optional.empty();
        };
        return kind.map(found -> Cause.fact(found, member.name(), problem.what()));
    }

    /** A member without usable data fails its probes, and so does every member while there is no quorum. */
    private static boolean comesFirst(ClusterEvidence evidence, MemberEvidence member, HostFact problem) {
        MemberCondition condition = evidence.conditionOf(member);
        if (problem.kind() == HostFact.Kind.OUTDATED) {
            return condition.canVote() && filesAreValid(evidence);
        }
        return problem.hasRemedy()
                && condition != MemberCondition.HOST_SILENT
                && cause(member, problem).isPresent()
                && (evidence.quorum() || !evidence.site().runs().waitsForVolume(member))
                && (problem.kind() != HostFact.Kind.PROBE_FAILED || (evidence.quorum() && condition.canVote()));
    }

    /** If they are not, a restart is in vain, and their repair includes one. */
    private static boolean filesAreValid(ClusterEvidence evidence) {
        return evidence.allExpired().isEmpty()
                && evidence.members().stream()
                        .flatMap(member -> member.findings().stream())
                        .allMatch(found -> found.certificates().rejected().isEmpty()
                                && found.installation().obstacles().isEmpty());
    }

    /** A cluster that has keys and has lost none may simply have a predecessor, so it gets no step. */
    static Optional<Problem> otherData(ClusterEvidence evidence) {
        List<Cause> causes = new ArrayList<>();
        Map<String, String> remedies = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members()) {
            for (HostFact problem : evidence.site().runs().of(member)) {
                if (problem.kind() == HostFact.Kind.OTHER_DATA) {
                    causes.add(Cause.fact(Cause.Kind.STRAY_FILES, member.name(), problem.what()));
                    remedies.put(member.name(), problem.remedy());
                }
            }
        }

        boolean usable = remedies.size() == evidence.members().size()
                && evidence.site().recovery().isEmpty()
                && evidence.members().stream().noneMatch(MemberEvidence::failedOnSetting);
        if (!isEmpty(evidence) || !usable || evidence.past().snapshot().isPresent()) {
            return Optional.empty();
        }
        return Problem.ifAny(
                        causes, Repair.each(Action.CHANGE_SETTING, remedies).preferred())
                .map(problem -> new UnformedCluster(evidence).hasNoTrace()
                        ? problem.named(ClusterCondition.MISCONFIGURED)
                        : problem);
    }
}
