package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.Advisory.Severity;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.kernel.finding.Checks;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that must pass before a cluster changes to another version. */
final class VersionChecks {

    /** @param rung the step to check */
    record Subject(RunningVersions running, Rung rung) {

        EtcdVersion target() {
            return rung.version();
        }

        List<MemberState> members() {
            return running.state().members();
        }
    }

    static final Checks<Subject> ALL = Checks.of(
            VersionChecks::everyMemberAnswers,
            VersionChecks::noMemberLearns,
            VersionChecks::noAlarmIsRaised,
            VersionChecks::membersAgreeOnTheirList,
            VersionChecks::nothingIsOnItsWayDown,
            VersionChecks::theStepIsPossible,
            VersionChecks::theTargetIsFit);

    private VersionChecks() {}

    /**
     * A member that is down is only a warning, because it is started with the new version first. But etcd enables a
     * downgrade only if all members report their version.
     */
    private static void everyMemberAnswers(Subject subject, Findings findings) {
        boolean agreed = subject.running().accepts(subject.target());
        for (MemberState member : subject.members()) {
            if (member.status().isPresent()) {
                continue;
            }
            if (subject.rung().down() && !agreed) {
                findings.blocker(
                        member.name() + " does not answer, and a downgrade needs the versions of all members",
                        "repair it first: status says why");
            } else {
                findings.warning(member.name() + " does not answer", "it is started first");
            }
        }
    }

    private static void noMemberLearns(Subject subject, Findings findings) {
        subject.members().stream()
                .filter(member -> !member.votes())
                .forEach(member -> findings.blocker(
                        member.name() + " is a learner", "promote or remove it first: member promote, member remove"));
    }

    private static void noAlarmIsRaised(Subject subject, Findings findings) {
        subject.running()
                .state()
                .alarms()
                .forEach(alarm -> findings.blocker(
                        "the alarm " + alarm.type() + " is raised", "repair its cause, then: alarm disarm"));
    }

    /** Since etcd 3.6, a member trusts the member list in its own database, even if the other members have a different one. */
    private static void membersAgreeOnTheirList(Subject subject, Findings findings) {
        Map<String, Set<String>> lists = subject.running().lists();
        Set<String> all = new TreeSet<>();
        lists.values().forEach(all::addAll);
        lists.forEach((member, list) -> {
            Set<String> missing = new LinkedHashSet<>(all);
            missing.removeAll(list);
            if (!missing.isEmpty()) {
                findings.blocker(
                        "members disagree about the member list: %s does not have %s"
                                .formatted(member, String.join(", ", missing)),
                        "compare: member list --consistency s, at each endpoint; then replace the member that is wrong");
            }
        });
    }

    private static void nothingIsOnItsWayDown(Subject subject, Findings findings) {
        subject.running()
                .downgradingTo()
                .filter(version -> !subject.rung().down())
                .ifPresent(version -> findings.blocker(
                        "the cluster is on its way down to " + version, "end that first: downgrade cancel"));
    }

    private static void theStepIsPossible(Subject subject, Findings findings) {
        for (MemberState member : subject.members()) {
            RunningVersions.version(member)
                    .filter(version ->
                            !version.minorVersion().equals(subject.target().minorVersion()))
                    .ifPresent(version -> checkStep(member.name(), version, subject, findings));
        }
    }

    private static void checkStep(String member, EtcdVersion version, Subject subject, Findings findings) {
        Optional<VersionStep> step = VersionSteps.known().between(version, subject.target());
        if (step.isEmpty() && subject.running().accepts(subject.target())) {
            return;
        }
        if (step.isEmpty()) {
            findings.blocker(
                    "%s runs %s, and etcd takes one minor version at a time".formatted(member, version),
                    "take the versions between first");
            return;
        }
        VersionStep.Floor needed = step.get().needed();
        VersionStep.Floor advised = step.get().advised();
        String from = step.get().from();
        if (!version.atLeast(needed.release())) {
            findings.blocker(
                    "%s runs %s, and the step to %s needs %s: %s"
                            .formatted(member, version, step.get().to(), needed.release(), needed.reason()),
                    "first: cluster upgrade " + from);
        } else if (!version.atLeast(advised.release())) {
            findings.warning(
                    "%s is advised before the step to %s: %s"
                            .formatted(advised.release(), step.get().to(), advised.reason()),
                    "to be sure, first: cluster upgrade " + from);
        }
    }

    private static void theTargetIsFit(Subject subject, Findings findings) {
        for (Advisory advisory : Advisories.known().concerning(List.of(subject.target()))) {
            if (advisory.severity() == Severity.NEVER_RUN) {
                findings.blocker(
                        "etcd %s must not be run: %s".formatted(subject.target(), advisory.what()),
                        "take " + advisory.fixed() + " or newer");
            }
        }
    }
}
