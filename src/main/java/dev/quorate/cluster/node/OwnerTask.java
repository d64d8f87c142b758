package dev.quorate.cluster.node;

/** A change that a {@link MemberRuntime} may leave to the system that owns its members. */
public enum OwnerTask {
    /** Creating members, with their accounts, directories and cluster token. */
    CREATE,
    ADD,
    REMOVE,
    MOVE,
    REPLACE_CA,
    CHANGE_VERSION,
    /** Changing the settings with which a member starts. */
    CONFIGURE
}
