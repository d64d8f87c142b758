package dev.quorate.format.salvage;

import java.util.List;
import java.util.stream.Stream;

/** A loss other than that of known keys or revisions. */
public enum OtherLoss {
    LATER_WRITES("later writes are lost", "later writes are lost"),
    OTHER_MEMBERS("any later writes that only the other members have are lost", "other members may have later writes"),
    LEASE_TTL("leases whose TTL is lost", "some leases have lost their TTL"),
    LEASES("leases without keys may be lost, and revoked ones may exist again", "leases may be lost or back"),
    ALL_USERS("all users are lost", "any users are lost"),
    SOME_USERS("some users are lost", "some users are lost"),
    ALL_ROLES("all roles are lost", "any roles are lost"),
    SOME_ROLES("some roles are lost", "some roles are lost"),
    OLD_ACCESS("users and roles are ", "users and roles may be out of date"),
    ACCESS_CHANGES("logged changes are lost for ", "changes of users or roles are lost"),
    WAS_ENABLED("authentication was ENABLED, but is DISABLED in the result", "authentication is now DISABLED"),
    MAYBE_ENABLED("authentication is DISABLED in the result", "authentication is DISABLED"),
    NO_LOGIN("authentication stays enabled, but ", "nobody can log in as root until you run 'recover auth'");

    /** Identifies the loss in a stored list, so it must not change. */
    private final String beginning;

    private final String summary;

    OtherLoss(String beginning, String summary) {
        this.beginning = beginning;
        this.summary = summary;
    }

    /** One of {@link SalvageLoss#others}. */
    public String line(String rest) {
        return beginning + rest;
    }

    /** In a few words, for a sentence that has the whole loss. */
    public String summary() {
        return summary;
    }

    public static List<OtherLoss> in(SalvageLoss loss) {
        return Stream.of(values())
                .filter(kind -> loss.others().stream().anyMatch(line -> line.startsWith(kind.beginning)))
                .toList();
    }
}
