package dev.quorate.session.health;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A member whose data could not be compared with that of the others.
 *
 * @param name of the member, or its endpoint if the name is not known
 * @param why the reason as text for the operator; decisions use {@code reason}
 */
public record UncomparedMember(String name, Reason reason, String why) {

    public enum Reason {
        /** No comparison was attempted. */
        NOT_ASKED,
        /** The member does not answer, or knows no leader. */
        NOT_SERVING,
        /** etcd does not let a learner report its hash. */
        LEARNER,
        /** The member did not report its hash before the deadline. */
        TIMED_OUT,
        /** The request failed, for example because the user does not have the root role. */
        FAILED,
        /** The endpoint belongs to a proxy or to another member, or the hash covers a different history. */
        NOT_COMPARABLE,
        /** The member reported its hash, but no other member did. */
        ALONE
    }

    /** Lists {@code members} with their reasons. Members with the same reason share it: {@code etcd2, etcd3 (not answering)}. */
    public static String text(List<UncomparedMember> members) {
        return members.stream()
                .map(UncomparedMember::why)
                .distinct()
                .map(why -> members.stream()
                        .filter(member -> member.why().equals(why))
                        .map(UncomparedMember::name)
                        .collect(Collectors.joining(", ", "", " (" + why + ")")))
                .collect(Collectors.joining("; "));
    }
}
