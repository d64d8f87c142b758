package dev.quorate.diagnosis.detect;

import dev.quorate.change.step.member.QuorumPolicy;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.membership.OverwrittenName;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/** Detectors for a member that was started with a copy of another's data. It runs under the ID of that member, the original. */
final class CopyDetectors {

    private CopyDetectors() {}

    /** Every repair finds members by their names, so none is safe while an entry has the name of another member. */
    static Optional<Problem> renamed(ClusterEvidence evidence, ClusterState state) {
        return evidence.members().stream()
                .flatMap(member -> state.members().stream()
                        .filter(entry -> isRenamedEntryOf(member, entry, state))
                        .flatMap(entry -> renamed(evidence, member, entry, state).stream()))
                .findFirst();
    }

    private static Optional<Problem> renamed(
            ClusterEvidence evidence, MemberEvidence original, MemberState entry, ClusterState state) {
        String member = original.name();
        var name = new OverwrittenName(member, entry.member().name());
        Optional<MemberEvidence> other = evidence.members().stream()
                .filter(each -> each.name().equals(name.other()) && each.host().isPresent())
                .findFirst();
        if (member.equals(name.other())) {
            return Optional.empty();
        }
        if (other.isEmpty()) { // Quorate cannot stop a copy on another host, but etcd stops a member that is removed
            return entry.endpoint()
                    .filter(at -> !entry.member().peerHosts().contains(at.host()))
                    .filter(_ -> servesInPlaceOf(evidence, original, entry))
                    .map(at -> copied(
                            "%s, and %s responds with that ID while %s is down"
                                    .formatted(name.text(), at.authority(), member),
                            repairs -> RepairOptions.of(remove(repairs, original, name, entry))));
        }
        if (original.findings().isPresent()
                && !(original.hasUsableData() && original.hasDataOf(entry.member(), state))) {
            return Optional.of(withoutOriginal(original, other.get(), name, entry, state));
        }
        return Optional.of(evidence.settings()
                .effective(member, Setting.NAME)
                .filter(own -> own.value().equals(name.other()))
                .map(own -> misnamed(member, own, restart(entry, state)))
                .orElseGet(
                        () -> byDataOf(other.get(), name, entry, state, servesInPlaceOf(evidence, original, entry))));
    }

    /** Whether {@code entry} has the peer URL of {@code original}, and another process serves under its ID. */
    private static boolean servesInPlaceOf(ClusterEvidence evidence, MemberEvidence original, MemberState entry) {
        return entry.healthy()
                && original.host().isPresent()
                && (!original.hasProcess() || answersOnHostOfItsName(evidence, entry))
                && new RosterRow(evidence, original)
                        .peerUrl()
                        .filter(url -> entry.member().peerUrls().contains(url.text()))
                        .isPresent();
    }

    /** An original that keeps crashing has a process for a moment. */
    private static boolean answersOnHostOfItsName(ClusterEvidence evidence, MemberState entry) {
        Optional<NodeSpec> named = evidence.site()
                .runs()
                .cluster()
                .flatMap(cluster -> cluster.member(entry.member().name()))
                .filter(member -> entry.member().peerHosts().stream().noneMatch(member::isAt));
        return named.isPresent()
                && entry.endpoint().filter(at -> named.get().isAt(at.host())).isPresent();
    }

    /** Only a member that starts with its own data corrects its entry. Any other gets a new entry when it joins again. */
    private static Problem withoutOriginal(
            MemberEvidence original,
            MemberEvidence other,
            OverwrittenName name,
            MemberState entry,
            ClusterState state) {
        boolean runs = other.hasDataOf(entry.member(), state) && other.runsOrRestarts();
        return copied(
                name.text(),
                repairs -> RepairOptions.of(runs ? stop(repairs, other) : remove(repairs, original, name, entry)));
    }

    private static Advice remove(Repairs repairs, MemberEvidence original, OverwrittenName name, MemberState entry) {
        String why = "removes the entry of %s, which has the name of %s".formatted(name.member(), name.other());
        return repairs.members().removeForNow(original, entry.member().hexId(), why);
    }

    private static Problem copied(String cause, Repair repair) {
        return Problem.of(ClusterCondition.DEGRADED, List.of(Cause.fact(Cause.Kind.COPIED_DATA, cause)), repair);
    }

    /** Only the data of {@code other}, or the ID under which it answers, shows whether it is a copy. */
    private static Problem byDataOf(
            MemberEvidence other, OverwrittenName name, MemberState entry, ClusterState state, boolean displaced) {
        boolean answersForIt = displaced && other.state().equals(Optional.of(entry));
        if (answersForIt || other.hasCopiedData() || other.hasDataOf(entry.member(), state)) {
            String text = "%s, and %s has the data of %s".formatted(name.text(), name.other(), name.member());
            return copied(text, stopAndRestart(other, name.member()));
        }
        boolean noCopy = other.state()
                .filter(own -> own.member().id() != entry.member().id())
                .filter(own -> own.healthy() || other.hasDataOf(own.member(), state))
                .isPresent();
        String remedy = noCopy
                ? "make sure that its settings have the name %s, and %s".formatted(name.member(), restart(entry, state))
                : name.remedy();
        return Problem.of(
                ClusterCondition.DEGRADED,
                List.of(Cause.fact(Cause.Kind.SETTING, name.text())),
                Repair.of(Action.CHANGE_SETTING, List.of(name.member()), remedy));
    }

    private static String restart(MemberState member, ClusterState state) {
        return QuorumPolicy.mayStop(state, member.name()).allowed()
                ? "restart etcd"
                : "restart etcd; the cluster will be unavailable for a moment";
    }

    /** If the copy has no entry of its own, only the data of {@code member} shows which entry is meant. */
    private static boolean isRenamedEntryOf(MemberEvidence member, MemberState entry, ClusterState state) {
        if (member.state().isPresent()) {
            return entry.name().equals(member.name()) && state.isOverwritten(entry);
        }
        return member.hasUsableData() && !member.hasCopiedData() && member.hasDataOf(entry.member(), state);
    }

    private static Problem misnamed(String member, SettingEntry name, String restart) {
        return Problem.of(
                ClusterCondition.DEGRADED,
                List.of(Cause.fact(
                        Cause.Kind.SETTING,
                        member,
                        "its name is %s, which is that of another member".formatted(name.text()))),
                Repair.of(
                        Action.CHANGE_SETTING,
                        List.of(member),
                        "set its name to %s again, and %s".formatted(member, restart)));
    }

    /** Two processes with one member ID make the original exit, so the copy cannot be rebuilt until it is stopped. */
    static Optional<Problem> displaced(ClusterEvidence evidence) {
        for (MemberEvidence copy : evidence.members()) {
            Optional<MemberEvidence> original = copy.originalAmong(evidence.members());
            if (copy.hasProcess()
                    && original.isPresent()
                    && (evidence.quorum() || evidence.votesAtBest().present())) {
                return Optional.of(Problem.of(
                        evidence.quorum() ? ClusterCondition.DEGRADED : ClusterCondition.CANNOT_START,
                        stopAndRestart(copy, original.get().name())));
            }
        }
        return Optional.empty();
    }

    /** The original serves under its own name. The copy can overwrite that name at any moment, even during its own rebuild. */
    static Optional<Problem> besideOriginal(ClusterEvidence evidence, ClusterState state) {
        return evidence.members().stream()
                .filter(copy -> copy.hasCopiedData() && copy.runsOrRestarts())
                .filter(copy -> state.members().stream()
                        .anyMatch(entry -> entry.healthy() && copy.hasDataOf(entry.member(), state)))
                .findFirst()
                .map(copy -> Problem.of(
                        ClusterCondition.DAMAGED_MEMBER,
                        repairs -> RepairOptions.of(stop(repairs, copy))
                                .or(repairs.members().rebuild(copy.name()))));
    }

    private static Advice stop(Repairs repairs, MemberEvidence copy) {
        boolean outage = repairs.evidence()
                .state()
                .filter(state -> !QuorumPolicy.mayStop(state, copy.name()).allowed())
                .isPresent();
        return repairs.machines()
                .control(
                        "stop",
                        copy.name(),
                        "stops %s, which runs under the ID of another member%s"
                                .formatted(
                                        copy.name(),
                                        outage ? "; the cluster is unavailable until that member runs again" : ""))
                .orElse(repairs.step(Action.STOP_COPY, List.of(copy.name()), ""));
    }

    private static Repair stopAndRestart(MemberEvidence copy, String original) {
        String restart =
                "etcd on %s, so that it announces its own name again; the cluster may be unavailable for a moment"
                        .formatted(original);
        return Repair.of(repairs -> repairs.machines()
                .control("restart", original, "restarts " + restart)
                .map(last -> copy.runsOrRestarts() ? List.of(stop(repairs, copy), last) : List.of(last))
                .orElse(List.of(repairs.step(
                        Action.STOP_COPY,
                        List.of(copy.name()),
                        "Then restart %s. If it keeps exiting, restart the leader too. ".formatted(restart)))));
    }
}
