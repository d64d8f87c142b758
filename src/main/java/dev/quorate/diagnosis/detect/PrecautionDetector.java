package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.CurrentKeys;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what will bring a fault back, or keeps a cluster from tolerating the next one, although all its members serve. */
final class PrecautionDetector {

    /** The statuses of a busy cluster are not read at the same moment. */
    private static final long MAX_LAG = 1_000;

    private record Precaution(List<Cause> causes, Repair repair) {}

    private PrecautionDetector() {}

    static Optional<Problem> missing(ClusterEvidence evidence, ClusterState state) {
        boolean changing = !evidence.records().unfinished().isEmpty()
                || !evidence.records().replacements().isEmpty()
                || evidence.site().recovery().isPresent();
        if (!evidence.examined() || changing) {
            return Optional.empty();
        }
        List<Precaution> all = Stream.of(learner(state).stream(), bootOrder(evidence), compaction(evidence).stream())
                .flatMap(found -> found)
                .toList();
        return Problem.ifAny(
                all.stream().flatMap(each -> each.causes().stream()).toList(),
                Repair.of(repairs -> all.stream()
                        .flatMap(each -> each.repair().plan(repairs).steps().stream())
                        .toList()));
    }

    private static Optional<Precaution> learner(ClusterState state) {
        int voters = state.votes().voters();
        Cause risk = Cause.fact(Cause.Kind.LEARNER, "with 2 voting members, the cluster cannot tolerate a failure");
        String warning = voters == 1 ? "; the cluster then needs both members, so add a third" : "";
        return state.members().stream()
                .filter(member -> member.role() == Role.LEARNER && hasCaughtUp(member, state))
                .map(MemberState::name)
                .findFirst()
                .map(name -> new Precaution(
                        voters == 2 ? List.of(MemberCauses.learner(name), risk) : List.of(MemberCauses.learner(name)),
                        Repair.of(Action.PROMOTE_NOW, List.of(name), warning)));
    }

    /** etcd itself promotes only a learner that has nine tenths of the log. */
    private static boolean hasCaughtUp(MemberState learner, ClusterState state) {
        return state.leader()
                .flatMap(MemberState::status)
                .map(leader -> leader.raftIndex() - Math.min(MAX_LAG, leader.raftIndex() / 10))
                .flatMap(needed -> learner.status().filter(own -> own.raftAppliedIndex() >= needed))
                .isPresent();
    }

    private static Stream<Precaution> bootOrder(ClusterEvidence evidence) {
        return evidence.members().stream()
                .flatMap(member -> evidence.runProblems(member).stream())
                .filter(fact -> fact.is(HostFact.Kind.BOOT_ORDER))
                .distinct()
                .map(fact -> {
                    List<String> names = evidence.names(
                            member -> evidence.runProblems(member).contains(fact));
                    return new Precaution(
                            names.stream()
                                    .map(name -> Cause.fact(Cause.Kind.WARNING, name, fact.what()))
                                    .toList(),
                            Repair.of(Action.DELAY_START, names, Quoting.of(fact.command()), fact.remedy()));
                });
    }

    /** Only the history can undo a mass deletion. Kubernetes compacts by itself. */
    private static Optional<Precaution> compaction(ClusterEvidence evidence) {
        Optional<MemberOwner> owner = evidence.site().runs().cluster().map(MemberOwner::of);
        if (evidence.reporting(HostFact.Kind.WAS_FULL).isEmpty()
                || !allHave(evidence, Setting.AUTO_COMPACTION_RETENTION, "0?[hms]?")
                || evidence.client().serving().deletion().found().isPresent()
                || CurrentKeys.fillDatabase(evidence)
                || owner.filter(found -> found.issuer().client().isPresent()).isPresent()) {
            return Optional.empty();
        }
        String option = Setting.AUTO_COMPACTION_RETENTION.flag()
                + (allHave(evidence, Setting.AUTO_COMPACTION_MODE, "revision") ? "=1000" : "=1h");
        Repair repair = owner.stream().allMatch(found -> found.allows(OwnerTask.CONFIGURE))
                ? Repair.of(repairs ->
                        List.of(repairs.step(Action.ENABLE_COMPACTION, option).losing(Loss.of(Loss.Kind.HISTORY))))
                : Repair.of(
                        Action.CHANGE_SETTING,
                        MemberEvidence.names(evidence.members()),
                        "set %s and restart one member at a time".formatted(option));
        return Optional.of(new Precaution(
                List.of(Cause.fact(Cause.Kind.SETTING, "auto-compaction is off, so the database can fill up again")),
                repair));
    }

    private static boolean allHave(ClusterEvidence evidence, Setting setting, String pattern) {
        return evidence.members().stream()
                .allMatch(member -> evidence.settings()
                        .effective(member.name(), setting)
                        .filter(entry -> entry.value().matches(pattern))
                        .isPresent());
    }
}
