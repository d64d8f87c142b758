package dev.quorate.feature.rescue.recover;

import dev.quorate.change.journal.RevisionRecord;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds members that could form a quorum, but have less than their cluster had, as after their disks were reset to an earlier state.
 * Started as they are, they would use revisions a second time, and watchers would miss those writes.
 */
record RolledBack(ClusterEvidence evidence, MemberAdvice members) {

    Optional<Assessment> assess() {
        List<MemberEvidence> able = evidence.members(MemberCondition::canVote);
        if (able.stream().anyMatch(member -> member.data().isEmpty())) {
            return Optional.empty();
        }
        long most = able.stream()
                .flatMap(member -> member.data().stream())
                .mapToLong(DataDirectory::highestRevision)
                .max()
                .orElse(0);
        return evidence.highest()
                .filter(seen -> seen.exact() && seen.isLostAt(most))
                .flatMap(seen -> evidence.survivor().map(best -> assessment(best, seen, most)));
    }

    private Assessment assessment(MemberEvidence best, RevisionRecord seen, long most) {
        var rebuilding = new RebuildAdvice(evidence);
        DataDirectory data = best.data().orElseThrow();
        List<MemberEvidence> silent = evidence.members(MemberCondition.HOST_SILENT::equals);
        List<Advice> advice = new ArrayList<>();
        if (!silent.isEmpty()) {
            advice.add(RebuildAdvice.startFirst(silent));
        }
        boolean restoresMore = evidence.snapshotAfter(data).isPresent();
        rebuilding.restore().filter(_ -> restoresMore).ifPresent(advice::add);
        advice.add(new Advice(
                rebuilding.continueFrom(best.name()).command(),
                "continues from %s, up to revision %s, and raises the revision; later writes are lost"
                        .formatted(best.name(), data.reachedRevision())));
        rebuilding.restore().filter(_ -> !restoresMore).ifPresent(advice::add);
        advice.add(new Advice(members.up(), "only if the data was reset on purpose; later writes are lost"));
        String reason = "the members that can start reach revision %d at most, but it was %d at %s"
                .formatted(most, seen.revision(), RebuildAdvice.time(seen.time()));
        return new Assessment(
                evidence,
                ClusterCondition.ROLLED_BACK,
                Stream.concat(Stream.of(reason), Assessor.reasons(evidence).stream())
                        .toList(),
                advice);
    }
}
