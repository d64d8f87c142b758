package dev.quorate.diagnosis.evidence;

import dev.quorate.cluster.data.DataRanking;
import dev.quorate.cluster.data.Exclusion;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.data.MemberCopy;
import dev.quorate.format.datadir.DataDirectory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the data directories of the members that were read. */
record DataCopies(List<MemberEvidence> members, ClusterHistory history) {

    /** Whether its data is that of a cluster which a recovery has replaced. */
    boolean isRetired(MemberEvidence member) {
        return member.data().isPresent() && Exclusion.isRetired(new Copy(member), history.record());
    }

    boolean isReplaced(MemberEvidence member) {
        return member.data().isPresent() && Exclusion.isReplaced(new Copy(member), copies());
    }

    private List<Copy> copies() {
        return members.stream()
                .filter(member -> member.data().isPresent())
                .map(Copy::new)
                .toList();
    }

    /** A member whose data was read. */
    private record Copy(MemberEvidence evidence) implements MemberCopy {
        @Override
        public String member() {
            return evidence.name();
        }

        @Override
        public DataDirectory data() {
            return evidence.data().orElseThrow();
        }

        @Override
        public boolean beganAlone() {
            return evidence.management().alone();
        }
    }

    /** The ID that most data directories have, of those that are not retired. */
    Optional<Long> clusterId() {
        boolean served = copies().stream()
                .anyMatch(copy -> copy.data().startable() && !copy.data().hasNeverServed());
        Map<Long, Long> counts = members.stream()
                .filter(member -> !isRetired(member))
                .flatMap(member -> member.data().stream())
                .filter(data -> data.startable() && !(served && data.hasNeverServed()))
                .collect(Collectors.groupingBy(DataDirectory::clusterId, Collectors.counting()));
        long max = counts.values().stream().mapToLong(Long::longValue).max().orElse(0);
        List<Long> ids = counts.keySet().stream()
                .filter(id -> counts.getOrDefault(id, 0L) == max)
                .toList();
        return ids.size() == 1 ? Optional.of(ids.getFirst()) : Optional.empty();
    }

    /** The members with usable data, the best first. */
    Stream<MemberEvidence> ranked(Optional<Long> clusterId, Set<String> unlisted) {
        int joined = members.size() - history.outsiders().size();
        var known = new KnownMembership(joined, history.record(), clusterId, unlisted);
        return DataRanking.of(copies(), known).usable().stream().map(Copy::evidence);
    }
}
