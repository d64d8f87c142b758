package dev.quorate.diagnosis.vet;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import dev.quorate.session.health.VersionRise;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a step say if it takes a partial upgrade past its way back, so that it does not run unattended. This needs no dry run, which
 * may time out, and which a cluster without a cluster file does not have.
 */
record UpgradeCheck(ClusterEvidence evidence) {

    RepairOptions of(RepairOptions options) {
        return options.mapSteps(step -> rise(step)
                .map(rise -> step.doingAlso(Stream.concat(step.sideEffects().stream(), Stream.of(rise.effect()))
                        .toList()))
                .orElse(step));
    }

    private Optional<VersionRise> rise(Advice step) {
        boolean starts = step.action() == Action.START_MEMBERS || step.action() == Action.CONFIGURE_MEMBERS;
        if (!starts && !step.action().removesMember()) {
            return Optional.empty();
        }
        List<Metrics> metrics = evidence.readings().members().stream()
                .flatMap(member -> member.metrics().stream())
                .map(MetricsPeriod::after)
                .toList();
        boolean upgrading = evidence.records().unfinished().stream()
                .anyMatch(each -> each.kind() == UnfinishedOperation.Kind.VERSION);
        return evidence.state()
                .flatMap(state -> VersionRise.without(step.members(), state, metrics, upgrading && hasBegun(state)))
                .filter(rise -> !starts || evidence.members().stream().noneMatch(member -> holdsBack(member, rise)));
    }

    /** Whether a member runs the minor version that the cluster is to get, or that version is not known. */
    private boolean hasBegun(ClusterState state) {
        return evidence.site().runs().cluster().stream()
                .map(cluster -> cluster.etcd().version())
                .allMatch(target ->
                        state.versions().keySet().stream().anyMatch(running -> running.minor() >= target.minor()));
    }

    /** A member that is down keeps the cluster version low if it has the older binary, or cannot start because its data is gone. */
    private static boolean holdsBack(MemberEvidence member, VersionRise rise) {
        return member.findings()
                .filter(found -> found.data().isEmpty()
                        || found.installation()
                                .version()
                                .filter(installed ->
                                        installed.minor() < rise.to().minor())
                                .isPresent())
                .isPresent();
    }
}
