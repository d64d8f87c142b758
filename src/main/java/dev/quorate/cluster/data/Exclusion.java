package dev.quorate.cluster.data;

import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.format.datadir.DataDirectory;
import java.util.List;
import java.util.Optional;

/** Why the data of a member does not count. Such data can have the cluster's ID and the longest log. */
public enum Exclusion {
    RETIRED("it is from before a recovery that excluded the member"),
    BEGAN_ALONE("the member lost its data, and has started as a separate new cluster"),
    OTHER_CLUSTER("it belongs to another cluster"),
    REPLACED("the member has been removed or replaced since"),
    /** Nothing of it can be used, although it may have later writes. */
    DAMAGED("it is damaged");

    private final String text;

    Exclusion(String text) {
        this.text = text;
    }

    /** Why {@code copy}, which is one of {@code all}, is not the data of a current member; empty if it is. */
    static Optional<Exclusion> of(MemberCopy copy, List<? extends MemberCopy> all, KnownMembership known) {
        DataDirectory data = copy.data();
        if (isRetired(copy, known.record())) {
            return Optional.of(RETIRED);
        }
        if (known.joined() > 1 && copy.beganAlone()) {
            return Optional.of(BEGAN_ALONE);
        }
        boolean unused = data.hasNeverServed()
                && all.stream()
                        .map(MemberCopy::data)
                        .anyMatch(other ->
                                other.startable() && !other.hasNeverServed() && other.clusterId() != data.clusterId());
        if (unused
                || (data.startable()
                        && known.clusterId()
                                .filter(id -> id != data.clusterId())
                                .isPresent())) {
            return Optional.of(OTHER_CLUSTER);
        }
        boolean unlisted = data.startable() && known.unlisted().contains(copy.member());
        return unlisted || isReplaced(copy, all) ? Optional.of(REPLACED) : Optional.empty();
    }

    public static boolean isRetired(MemberCopy copy, Optional<ClusterRecord> record) {
        return record.filter(found -> found.retires(
                        copy.member(), copy.data().clusterId(), copy.data().memberId()))
                .isPresent();
    }

    public static boolean isReplaced(MemberCopy copy, List<? extends MemberCopy> all) {
        return all.stream().anyMatch(later -> copy.data().isReplacedIn(later.data(), copy.member()));
    }

    /** The reason, with the details that {@code data} has. */
    public String text(DataDirectory data) {
        return this == DAMAGED
                ? data.damage().orElse(text)
                        + data.unusedLog().map("; "::concat).orElse("")
                : text;
    }
}
