package dev.quorate.cluster.advice;

import java.util.EnumSet;
import java.util.Set;

/** How far {@code recover --repair} may go with a step. */
public enum Automation {
    /** It is another diagnosis, which takes the place of the present one. */
    DIAGNOSIS,
    /** The same, but it asks for a password, so it needs a terminal. */
    LOGIN,
    /** Its action is declared routine, and it has no loss, precondition or side effect, so {@code --yes} confirms it. */
    UNATTENDED,
    /** Only a person at a terminal can confirm it. */
    ATTENDED,
    /** Its command is text from a record, which somebody else may have written. The operator must read it and type it. */
    RECORDED,
    /** A person must act, read a result or complete the command. */
    MANUAL;

    private static final Set<Action> DIAGNOSES = EnumSet.of(
            Action.DIAGNOSE,
            Action.DIAGNOSE_RECOVERED,
            Action.DIAGNOSE_SLOWLY,
            Action.COMPARE_SLOWLY,
            Action.DIAGNOSE_OVER_SSH,
            Action.VERIFY_REPAIR);

    /** These have a command, but it is of no use without a person. */
    private static final Set<Action> FOR_A_PERSON = EnumSet.of(
            Action.EXPLAIN_CONTEXT,
            Action.CHECK_HOSTS,
            Action.READ_LOGS,
            Action.SHOW_DRIFT,
            Action.COMPARE_HASHES,
            Action.LIST_SNAPSHOTS,
            Action.REPLACE_THROUGH_API,
            Action.CONTINUE_REPLACEMENT);

    /** Only these can run unattended. They bring back what the cluster was, and decide neither what it is to be nor whose data counts. */
    private static final Set<Action> ROUTINE = EnumSet.of(
            Action.FETCH_SNAPSHOT,
            Action.SAVE_FROM_MEMBER,
            Action.FINISH_CREATION,
            Action.START_MEMBERS,
            Action.CONFIGURE_MEMBERS,
            Action.SET_OPTION,
            Action.REPAIR_OWNER,
            Action.REPLACE_MEMBER,
            Action.REBUILD_MEMBER,
            Action.REMOVE_MEMBER,
            Action.ADD_LEARNER,
            Action.UPDATE_PEER_URL,
            Action.PROMOTE_LEARNER,
            Action.MOVE_LEADER,
            Action.RECOVER_SPACE,
            Action.DISARM_ALARM,
            Action.DISARM_SPACE_ALARM,
            Action.INSTALL_CERTIFICATES,
            Action.RENEW_WITH_KUBEADM,
            Action.START_API_SERVERS,
            Action.FENCE);

    public static Automation of(Advice step) {
        Action action = step.action();
        if (step.isManual() || action.needsInput() || FOR_A_PERSON.contains(action)) {
            return MANUAL;
        }
        if (action == Action.LOG_IN) {
            return LOGIN;
        }
        if (action.command().orElseThrow().isFreeText()) {
            return RECORDED;
        }
        if (step.needsAdoption() && step.target().isOutdated()) {
            return ATTENDED; // it takes over what somebody else has written
        }
        if (DIAGNOSES.contains(action)) {
            return DIAGNOSIS;
        }
        boolean harmless = step.loss().isNothing()
                && !step.conditional()
                && step.sideEffects().isEmpty();
        return harmless && ROUTINE.contains(action) ? UNATTENDED : ATTENDED;
    }

    public boolean runs() {
        return this != RECORDED && this != MANUAL;
    }
}
