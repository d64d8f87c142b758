package dev.quorate.feature.rescue.recover;

import dev.quorate.change.identity.ClusterRecord;
import dev.quorate.change.identity.LeftOutMember;
import dev.quorate.feature.rescue.recover.EndpointEvidence.Identity;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds members that a recovery has left out and that answer again. However many they are and whatever they have, the recovered
 * cluster is the one to keep, also if it is down at the moment.
 */
record OldCluster(ClusterEvidence evidence) {
    Optional<Assessment> assess() {
        List<Identity> old = answering();
        if (old.isEmpty()) {
            return Optional.empty();
        }
        ClusterRecord record = evidence.history().record().orElseThrow();
        List<String> reasons = List.of(
                "recovered at %s: cluster %x: %s"
                        .formatted(
                                RebuildAdvice.time(record.since()),
                                record.clusterId(),
                                String.join(", ", new TreeSet<>(record.members().values()))),
                "left out by that recovery: cluster %x: %s, revision %d"
                        .formatted(
                                old.getFirst().clusterId(),
                                String.join(", ", names()),
                                old.stream().mapToLong(Identity::revision).max().orElse(0)));
        return Optional.of(new Assessment(evidence, ClusterCondition.SPLIT, reasons, advice(record)));
    }

    private List<Advice> advice(ClusterRecord record) {
        List<Advice> advice = new ArrayList<>(List.of(new Advice(
                "recover fence" + evidence.scope(),
                "stops the old cluster and saves its data as a snapshot, with the writes that only it has")));
        boolean recoveredServes = evidence.endpoints().stream()
                .filter(endpoint -> !isOld(endpoint))
                .flatMap(endpoint -> endpoint.cluster().stream())
                .anyMatch(member -> member.leader() != 0);
        if (recoveredServes) {
            MemberAdvice members = new MemberAdvice(evidence);
            names().stream()
                    .filter(record.outsiders()::contains)
                    .forEach(name -> advice.add(members.rebuild(name).afterwards()));
        } else {
            advice.add(new Advice("recover" + evidence.scope(), "finds out why the recovered cluster does not serve")
                    .afterwards());
        }
        return advice;
    }

    List<String> names() {
        return answering().stream().map(Identity::member).distinct().sorted().toList();
    }

    private List<Identity> answering() {
        return evidence.endpoints().stream()
                .filter(this::isOld)
                .flatMap(endpoint -> endpoint.cluster().stream())
                .toList();
    }

    /** If the recovery has kept the cluster's ID, an old member is one that still lists its old ID. */
    private boolean isOld(EndpointEvidence endpoint) {
        if (endpoint.cluster().isEmpty() || evidence.history().record().isEmpty()) {
            return false;
        }
        Identity member = endpoint.cluster().get();
        ClusterRecord record = evidence.history().record().get();
        long id = record.leftOut().stream()
                .filter(old ->
                        old.name().equals(member.member()) && member.members().contains(old.memberId()))
                .mapToLong(LeftOutMember::memberId)
                .findFirst()
                .orElse(0);
        return record.retires(member.member(), member.clusterId(), id);
    }
}
