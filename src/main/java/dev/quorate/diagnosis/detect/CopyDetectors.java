package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/** Detectors for a member that was started with a copy of another's data. It runs under the ID of that member, the original. */
final class CopyDetectors {

    private CopyDetectors() {}

    /** The copy has given its own name to the original. Every repair finds members by their names, so none is safe until that is undone. */
    static Optional<Problem> renamed(ClusterEvidence evidence, ClusterState state) {
        for (MemberEvidence original : evidence.members()) {
            Optional<String> name = state.members().stream()
                    .filter(entry -> isRenamedEntryOf(original, entry, state))
                    .map(entry -> entry.member().name())
                    .filter(listed -> !listed.equals(original.name()) && hasHost(evidence, listed))
                    .findFirst();
            if (name.isPresent()) {
                return Optional.of(evidence.settings()
                        .effective(original.name(), Setting.NAME)
                        .filter(own -> own.value().equals(name.get()))
                        .map(own -> misnamed(original.name(), own))
                        .orElseGet(() -> overwritten(original.name(), name.get())));
            }
        }
        return Optional.empty();
    }

    /** If the copy has no entry of its own, only the data of {@code member} shows which entry is meant. */
    private static boolean isRenamedEntryOf(MemberEvidence member, MemberState entry, ClusterState state) {
        if (member.state().isPresent()) {
            return entry.name().equals(member.name()) && state.isOverwritten(entry);
        }
        return member.hasUsableData() && !member.hasCopiedData() && hasIdOf(member, entry, state);
    }

    private static boolean hasIdOf(MemberEvidence member, MemberState entry, ClusterState state) {
        return member.data()
                .filter(data -> data.memberId() == entry.member().id() && data.clusterId() == state.clusterId())
                .isPresent();
    }

    private static boolean hasHost(ClusterEvidence evidence, String name) {
        return evidence.members().stream()
                .anyMatch(member -> member.name().equals(name) && member.host().isPresent());
    }

    private static Problem overwritten(String original, String copy) {
        String text =
                "the member list has the member ID of %1$s under the name %2$s, so %2$s was started with the data of %1$s"
                        .formatted(original, copy);
        return Problem.of(
                ProblemKind.RENAMED_BY_COPY,
                List.of(Cause.fact(Cause.Kind.COPIED_DATA, text)),
                stopAndRestart(copy, original));
    }

    private static Problem misnamed(String member, SettingEntry name) {
        return Problem.of(
                ProblemKind.RENAMED_BY_COPY,
                List.of(Cause.fact(
                        Cause.Kind.SETTING,
                        member,
                        "its name is %s, which is that of another member".formatted(name.text()))),
                Repair.of(
                        Action.CHANGE_SETTING,
                        List.of(member),
                        "set its name to %s again, and restart etcd".formatted(member)));
    }

    /** Two processes with one member ID make the original exit, so the copy cannot be rebuilt until it is stopped. */
    static Optional<Problem> displaced(ClusterEvidence evidence) {
        for (MemberEvidence copy : evidence.members()) {
            Optional<MemberEvidence> original = copy.originalAmong(evidence.members());
            if (copy.hasProcess()
                    && original.isPresent()
                    && (evidence.quorum() || evidence.votesAtBest().present())) {
                return Optional.of(Problem.of(
                        evidence.quorum() ? ProblemKind.DISPLACED_BY_COPY : ProblemKind.QUORUM_DISPLACED_BY_COPY,
                        stopAndRestart(copy.name(), original.get().name())));
            }
        }
        return Optional.empty();
    }

    /** The original serves under its own name. The copy can overwrite that name at any moment, even during its own rebuild. */
    static Optional<Problem> besideOriginal(ClusterEvidence evidence, ClusterState state) {
        return evidence.members().stream()
                .filter(copy -> copy.hasCopiedData()
                        && (copy.hasProcess()
                                || copy.lastExit().filter(ProcessExit::retrying).isPresent()))
                .filter(copy ->
                        state.members().stream().anyMatch(entry -> entry.healthy() && hasIdOf(copy, entry, state)))
                .findFirst()
                .map(copy -> Problem.of(
                        ProblemKind.COPY_RUNS,
                        repairs -> RepairOptions.of(repairs.step(Action.STOP_COPY, List.of(copy.name()), ""))
                                .or(repairs.members().rebuild(copy.name()))));
    }

    private static Repair stopAndRestart(String copy, String original) {
        return Repair.of(
                Action.STOP_COPY,
                List.of(copy),
                ("Then restart etcd on %s, so that it announces its own name again; the cluster may be unavailable for"
                                + " a moment. If it keeps exiting, restart the leader too. ")
                        .formatted(original));
    }
}
