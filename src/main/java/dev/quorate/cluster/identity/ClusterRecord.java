package dev.quorate.cluster.identity;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.cluster.node.Node;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a cluster was when a command last changed it. {@link RecordText} is its stored form.
 *
 * @param token of its cluster file
 * @param since when it was first recorded with this ID, or last recovered
 * @param revision that it had at least
 * @param members their names by their IDs
 * @param retired the IDs that it had before recoveries
 * @param leftOut members of those clusters that have not joined again on their hosts
 */
public record ClusterRecord(
        long clusterId,
        String token,
        Instant since,
        Instant written,
        long revision,
        Map<Long, String> members,
        List<Long> retired,
        List<ExcludedMember> leftOut) {
    /** The hosts of the old cluster keep its record, which is older than that of any recovery. */
    public static final Comparator<ClusterRecord> BY_AGE =
            Comparator.comparing(ClusterRecord::since).thenComparing(ClusterRecord::written);

    /** Half of what a recovery adds to the revision by default: the old cluster may have taken writes since. */
    public static final long RAISED = 500_000_000;

    public ClusterRecord {
        members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
        retired = List.copyOf(retired);
        leftOut = List.copyOf(leftOut);
    }

    /** Whether the member that has sent {@code header} from the endpoint {@code authority} was left behind by a recovery. */
    public boolean retires(String authority, ResponseHeader header) {
        if (header.clusterId() == 0 || (header.clusterId() == clusterId && members.containsKey(header.memberId()))) {
            return false;
        }
        // Without members that were left out, a retired ID comes from an empty start: etcd derives it from the
        // configuration.
        boolean old = retired.contains(header.clusterId());
        return leftOut.stream()
                .anyMatch(member -> (old && member.clusterId() == header.clusterId())
                        || member.matches(authority, header, clusterId));
    }

    /** Whether data with these IDs is that of the left-out member {@code name}. */
    public boolean retires(String name, long oldClusterId, long memberId) {
        return leftOut.stream()
                .filter(member -> member.name().equals(name))
                .anyMatch(member -> retires(member.endpoint(), new ResponseHeader(oldClusterId, memberId, 0, 0)));
    }

    /** Whether {@code node} is left out, and has not joined again on any host. */
    public boolean leavesOut(Node node) {
        return outsiders().contains(node.name());
    }

    /** The names of the members that are left out, and have not joined again on any host. */
    public List<String> outsiders() {
        return leftOut.stream()
                .map(ExcludedMember::name)
                .filter(name -> !members.containsValue(name))
                .distinct()
                .toList();
    }

    /** Whether it has the ID, the token and all members of {@code seen}, and knows those that are left out. */
    public boolean covers(ClusterRecord seen) {
        return clusterId == seen.clusterId
                && token.equals(seen.token)
                && members.entrySet().containsAll(seen.members.entrySet())
                && seen.leftOut.stream().allMatch(this::hasLeftOut);
    }

    private boolean hasLeftOut(ExcludedMember member) {
        return leftOut.stream().anyMatch(member::isSameAs);
    }

    /**
     * The record that follows this one. Its times are later, whatever the clock of the operator says.
     *
     * @param seen the cluster as it is now, with those that a recovery has just left out
     * @param addresses of the hosts of its members, by their names
     */
    public ClusterRecord followedBy(ClusterRecord seen, Map<String, String> addresses) {
        Instant now = seen.written.isAfter(written) ? seen.written : written.plusSeconds(1);
        boolean sameData = clusterId == seen.clusterId && seen.leftOut.stream().allMatch(this::hasLeftOut);
        Stream<ExcludedMember> earlier =
                leftOut.stream().filter(member -> !member.address().equals(addresses.get(member.name())));
        Stream<ExcludedMember> added =
                seen.leftOut.stream().filter(member -> !hasLeftOut(member)).map(this::identified);
        return new ClusterRecord(
                seen.clusterId,
                seen.token,
                sameData ? since : now,
                now,
                sameData ? Math.max(revision, seen.revision) : seen.revision,
                seen.members,
                Stream.concat(retired.stream(), Stream.of(clusterId))
                        .filter(id -> id != seen.clusterId)
                        .distinct()
                        .toList(),
                Stream.concat(earlier, added).toList());
    }

    private ExcludedMember identified(ExcludedMember member) {
        long id = members.entrySet().stream()
                .filter(known -> known.getValue().equals(member.name()))
                .mapToLong(Map.Entry::getKey)
                .findFirst()
                .orElse(0);
        return new ExcludedMember(member.name(), member.address(), member.endpoint(), clusterId, id);
    }
}
