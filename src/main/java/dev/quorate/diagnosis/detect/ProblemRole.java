package dev.quorate.diagnosis.detect;

/**
 * How a problem takes part in a diagnosis. The first roles are those of faults, the most urgent first. Only one fault leads: it names
 * the condition, and its repair is planned. The other faults are reported, and wait for the next diagnosis. The repairs of all other
 * problems are added to that of the leading fault, in the order of their roles.
 */
public enum ProblemRole {
    /** The members belong to different clusters. */
    SPLIT(Timing.FAULT),
    /** The members cannot be seen, or do not trust each other. */
    ACCESS(Timing.FAULT),
    /** The cluster serves, but its data is wrong or in danger. */
    DATA(Timing.FAULT),
    /** There is no quorum, and starting the members would not help, or could lose writes. */
    DO_NOT_START(Timing.FAULT),
    /** Enough members have their data for a quorum, but this keeps them from forming one. */
    START_FAILS(Timing.FAULT),
    /** Enough members have their data for a quorum, and no reason is known why they form none. */
    CAN_START(Timing.FAULT),
    /** Too few members have their data for a quorum. */
    NEEDS_RECOVERY(Timing.FAULT),
    /** There is a quorum, but no write succeeds. */
    WRITES(Timing.FAULT),
    /** The cluster serves without some of its members. */
    MEMBERS(Timing.FAULT),
    /** All members serve, but that may not last. */
    RISK(Timing.FAULT),
    /** Leads only if no fault was found. */
    NO_FAULT(Timing.FAULT),

    /** A member cannot start, or must not, until this is fixed. */
    START_OBSTACLE(Timing.BEFORE),
    /** Something else that the operator may want to do. */
    ALTERNATIVE(Timing.ALTERNATIVE),
    /** An earlier diagnosis has found it. It is reported only if it is more severe than the problems above. */
    EARLIER_FINDING(Timing.AFTER),
    /** Its repair is the better choice, and the others remain as alternatives. */
    PREFERRED(Timing.FIRST),
    /** Until this is fixed, no repair is planned for the problems above, or for those that it precedes. */
    EXCLUSIVE(Timing.ONLY),
    /** It can wait until the cluster is repaired. */
    FOLLOW_UP(Timing.AFTER),
    /** Every repair fails until this is fixed. */
    OBSTACLE(Timing.BEFORE),
    /** It is reported only if no other problem has a condition. */
    FAILED_CHECK(Timing.AFTER),
    /** It may be intended. Its repair is offered only if the hosts were examined, and there is nothing else to do. */
    OPTIONAL(Timing.IF_IDLE),
    /** Its repair prevents the next outage. It is reported only if the cluster is healthy. */
    PRECAUTION(Timing.AFTER);

    /** Where the repair of a problem goes, compared with the repairs of the roles above. */
    public enum Timing {
        FAULT,
        ONLY,
        FIRST,
        BEFORE,
        AFTER,
        ALTERNATIVE,
        IF_IDLE
    }

    private final Timing timing;

    ProblemRole(Timing timing) {
        this.timing = timing;
    }

    public Timing timing() {
        return timing;
    }

    /** Whether such a problem says why there is no quorum. Only the first of those is reported. */
    public boolean explainsQuorum() {
        return this == DO_NOT_START || this == START_FAILS || this == CAN_START || this == NEEDS_RECOVERY;
    }

    /** Whether the condition of such a problem replaces that of the roles above. */
    boolean namesDiagnosis() {
        return timing == Timing.FAULT || this == EARLIER_FINDING || this == PREFERRED || this == EXCLUSIVE;
    }
}
