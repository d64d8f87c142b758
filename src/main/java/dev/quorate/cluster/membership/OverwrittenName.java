package dev.quorate.cluster.membership;

/**
 * An entry of the member list that has the name of another member. The list does not show why: {@code member} may have been started
 * with the settings of {@code other}, or {@code other} with a copy of the data of {@code member}.
 *
 * @param member whose ID the entry has
 * @param other whose name the entry has
 */
public record OverwrittenName(String member, String other) {

    public String text() {
        return "the member list has the member ID of %s under the name %s".formatted(member, other);
    }

    /** What to do if the cause is not known. */
    public String remedy() {
        return ("if %1$s was started with the name %2$s, correct its settings and restart etcd there. Otherwise %2$s was"
                        + " started with the data of %1$s: stop etcd on %2$s and keep it stopped, then restart etcd on"
                        + " %1$s; the cluster may be unavailable for a moment")
                .formatted(member, other);
    }
}
