package dev.quorate.session.health;

/** The role of a member, or why it has none. */
public enum Role {
    LEADER("leader"),
    FOLLOWER("follower"),
    LEARNER("learner"),
    /** It answers but knows no leader: it is cut off from the others, or there is no leader. */
    LEADERLESS("no leader"),
    /** Not a member, but a gRPC proxy to one that knows a leader. */
    PROXY("proxy"),
    /** It is in the member list but has not joined yet. Its process may be running. */
    UNSTARTED("not started"),
    UNREACHABLE("unreachable");

    private final String text;

    Role(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
