package dev.quorate.adapter.etcd.grpc;

import dev.quorate.base.failure.Refusal;
import java.util.Arrays;
import java.util.Optional;

/** Error messages of etcd (from its api/v3rpc/rpctypes) and gRPC, each with a hint what to do. */
enum KnownRefusal {
    LEASE_NOT_FOUND("requested lease not found", "it expired or was revoked; lease list shows the leases"),
    LEASE_EXISTS("lease already exists", "choose another id, or let etcd choose"),
    LEASE_TTL_TOO_LARGE("too large lease TTL", "the largest TTL is 9000000000 seconds"),
    NO_SPACE("database space exceeded", "space recover makes room; or raise --quota-backend-bytes and restart"),
    TOO_LARGE("request is too large", "etcd takes 1.5 MiB per request unless --max-request-bytes is raised"),
    TOO_MANY_OPERATIONS("too many operations in txn", "etcd takes 128 per transaction unless --max-txn-ops is raised"),
    DUPLICATE_KEY("duplicate key given in txn", "a transaction may write each key once"),
    BAD_RANGE(
            "invalid auth management",
            "the first key of a range must come before its end; --prefix selects all keys that begin with one"),
    EMPTY_KEY("key is not provided", "a key cannot be empty; get, del and watch take all keys by: \"\" --prefix"),
    KEY_NOT_FOUND("key not found", "--ignore-value and --ignore-lease need an existing key"),
    WRONG_PASSWORD(
            "authentication failed, invalid user ID or password",
            "check --user and --password; set user NAME asks for the password again",
            Refusal.WRONG_PASSWORD),
    NO_USER(
            "user name is empty",
            "authentication is on, log in: set user NAME, or give --user NAME on the line",
            Refusal.NOT_LOGGED_IN),
    PERMISSION_DENIED(
            "permission denied",
            "log in as a user with this permission: access can USER read KEY checks a user",
            Refusal.NOT_PERMITTED),
    AUTH_OFF("authentication is not enabled", "auth enable turns it on"),
    INVALID_TOKEN(
            "invalid auth token", "the login expired: give --user and --password again, or another --auth-jwt-token"),
    NO_ROOT_USER("root user does not exist", "user add root, user grant-role root root, then auth enable"),
    NO_ROOT_ROLE("root user does not have root role", "user grant-role root root, then auth enable"),
    MEMBER_NOT_FOUND("member not found", "member list shows the members", Refusal.NO_MEMBER),
    MEMBER_URL_EXISTS("Peer URLs already exists", "a member has this peer URL already: member list shows which"),
    MEMBER_EXISTS("member ID already exist", "a member has this peer URL already: member list shows which"),
    NOT_ENOUGH_STARTED(
            "re-configuration failed due to not enough started members",
            "start the members that are not running first, or remove those that never will",
            Refusal.MEMBERS_NOT_STARTED),
    UNHEALTHY(
            "unhealthy cluster",
            "all members must be connected for this: endpoint status shows who is not",
            Refusal.MEMBERS_NOT_CONNECTED),
    LEARNER_NOT_READY("which is in sync with leader", "let it catch up, then promote it", Refusal.LEARNER_BEHIND),
    NOT_LEARNER("can only promote a learner member", "member list shows who is a learner", Refusal.NO_LEARNER),
    TOO_MANY_LEARNERS("too many learner members", "promote or remove the existing learner first"),
    FOR_VOTERS_ONLY("rpc not supported for learner", "connect to a voting member: member list shows them"),
    NOT_LEADER("not leader", "ask the leader: endpoint status shows which it is"),
    BAD_TRANSFEREE("bad leader transferee", "choose a voting member: member list shows them"),
    TOO_MANY_REQUESTS("too many requests", "the cluster cannot keep up: wait, or send less"),
    CORRUPT("corrupt cluster", "the members' data differ: endpoint hashkv shows which member differs; replace it"),
    TIMED_OUT(
            "request timed out",
            "the cluster was electing or is overloaded: check endpoint status, then try again",
            Refusal.IN_DOUBT),
    WRONG_DOWNGRADE("invalid downgrade target version", "only one minor version down is possible"),
    NO_DOWNGRADE_VERSION(
            "wrong downgrade target version format", "a version is two or three numbers: downgrade validate 3.5"),
    DOWNGRADE_RUNS("cluster has a downgrade job in progress", "finish it, or downgrade cancel"),
    NO_DOWNGRADE("no inflight downgrade job", "downgrade enable VERSION begins one"),
    LOST_PERMISSION("permission is not granted to the role", "role get shows what it has"),
    USER_NOT_FOUND("user name not found", "user list shows the users", Refusal.UNKNOWN_USER),
    USER_EXISTS("user name already exists", "user list shows the users"),
    ROLE_NOT_FOUND("role name not found", "role list shows the roles"),
    ROLE_EXISTS("role name already exists", "role list shows the roles"),
    ROLE_NOT_GRANTED("role is not granted to the user", "user get shows the roles it has"),
    OVER_REQUEST_LIMIT("message too large", "it is over the limit of --max-request-bytes: raise that"),
    OVER_ANSWER_LIMIT(
            "gRPC message exceeds maximum size", "the answer is over the limit of --max-recv-bytes: raise that"),
    MESSAGE_TOO_LARGE(
            "received message larger than max", "etcd takes 1.5 MiB per request unless --max-request-bytes is raised");

    private final String words;
    private final String hint;
    private final Refusal refusal;

    KnownRefusal(String words, String hint) {
        this(words, hint, Refusal.NONE);
    }

    KnownRefusal(String words, String hint, Refusal refusal) {
        this.words = words;
        this.hint = hint;
        this.refusal = refusal;
    }

    Refusal refusal() {
        return refusal;
    }

    String hint() {
        return hint;
    }

    static Optional<KnownRefusal> in(CallFailedException failure) {
        return Arrays.stream(values())
                .filter(known -> failure.says(known.words))
                .findFirst();
    }
}
