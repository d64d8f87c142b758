package dev.quorate.base.failure;

/** Why etcd refused a request, for code that reacts to the reason, so that it need not compare message texts. */
public enum Refusal {
    /** Another reason, or etcd did not refuse. */
    NONE,
    /** Not a refusal: etcd accepts connections but did not answer in time. A retry may succeed. */
    UNANSWERED,
    /** Not a refusal by etcd: the TLS handshake failed, and waiting will not change that. */
    TLS_FAILED,

    /** Not a refusal by etcd: the port serves only gRPC, as with {@code --listen-client-http-urls}. */
    ONLY_GRPC,

    /** Not a refusal: a write got no answer, or timed out in etcd. It may be sent again only if it is safe to repeat. */
    IN_DOUBT,
    /** Not a refusal by etcd: the request would change something, and a dry run does not send it. */
    DRY_RUN,
    /** Not a refusal by etcd: the operator answered no, or approved another plan. */
    NOT_CONFIRMED,

    /** Not a refusal by etcd: an operation has stopped at a point where it can wait, as an operator has intended. */
    PAUSED,

    /** Not a refusal by etcd: another command holds the lock on the cluster. */
    LOCKED,

    /** Not a refusal: a report has already shown a person this verdict, and the next step. */
    DIAGNOSED,
    /** Not a refusal by etcd: the operator could not be asked for a confirmation. */
    NOT_ASKED,
    /** Not a refusal by etcd: its process exited after it was started. */
    PROCESS_EXITED,

    /** Not a refusal by etcd: the SSH user cannot become root. */
    NOT_ROOT,
    /** Not a refusal by etcd: Kubernetes does not let this user look, or does not admit or cannot run a temporary pod. */
    KUBERNETES_DENIES,
    /** Not a refusal by etcd: an inspection does not mount the volume of a serving member. */
    VOLUME_IN_USE,
    /** Not a refusal by etcd: the member has no volume yet, and an inspection does not create one. */
    NO_VOLUME,
    /** Not a refusal by etcd: the data is inside a container, and its engine does not say where. */
    HIDDEN_LAYER,
    /** Not a refusal by etcd: no node takes a pod with the member's volume. */
    NO_NODE,
    /** Authentication is enabled, but the client is not logged in. */
    NOT_LOGGED_IN,
    /** A member does not accept the token of a login. */
    INVALID_TOKEN,
    WRONG_PASSWORD,

    /** The user is logged in but does not have this permission. */
    NOT_PERMITTED,
    /** There is no such user: the one that the request names, or the one of the client certificate. */
    UNKNOWN_USER,
    /** The member has no leader. A login needs one too. */
    NO_LEADER,
    /** Members cannot be changed yet: not all have been connected for five seconds (etcd's {@code HealthInterval}). */
    MEMBERS_NOT_CONNECTED,
    /** Members cannot be changed yet: too few of them have started. */
    MEMBERS_NOT_STARTED,
    /**
     * The cluster has no such member. For a member that is added: it had the same peer URLs until this second, and its ID, which
     * etcd makes of them and the time, is that of the removed one.
     */
    NO_MEMBER,
    /** The learner cannot be promoted yet, because it is behind the leader. */
    LEARNER_BEHIND,
    /** The member cannot be promoted, because it is not a learner. */
    NO_LEARNER,
    /** The host responds, and has neither a service nor a program of etcd. */
    NO_ETCD,
    /** The requested revision has been compacted. */
    COMPACTED;

    /** Whether a request that names no user was refused because of who the client is, so that only another login helps. */
    public boolean isAboutLogin() {
        return this == NOT_LOGGED_IN || this == WRONG_PASSWORD || this == NOT_PERMITTED || this == UNKNOWN_USER;
    }

    /** Whether an inspection has left a volume alone, which only a confirmed change may use. */
    public boolean sparesVolume() {
        return this == VOLUME_IN_USE || this == NO_VOLUME;
    }
}
