package dev.quorate.adapter.etcd.grpc;

import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Refusal;
import java.util.Arrays;
import java.util.Optional;

/** Error messages of etcd (from its api/v3rpc/rpctypes) and gRPC, each with a hint what to do. */
enum KnownRefusal {
    LEASE_NOT_FOUND(
            "requested lease not found",
            "the lease has expired or was revoked; to see the existing leases, run lease list"),
    LEASE_EXISTS("lease already exists", "choose another lease ID, or let etcd choose one"),
    LEASE_TTL_TOO_LARGE("too large lease TTL", "the maximum TTL is 9000000000 seconds"),
    NO_SPACE(
            "database space exceeded",
            "to free space, run space recover; or increase --quota-backend-bytes and restart the members"),
    TOO_LARGE(
            "request is too large",
            "etcd accepts at most 1.5 MiB per request, unless its --max-request-bytes is increased"),
    TOO_MANY_OPERATIONS(
            "too many operations in txn",
            "etcd accepts at most 128 operations per transaction, unless its --max-txn-ops is increased"),
    DUPLICATE_KEY("duplicate key given in txn", "a transaction can write each key only once"),
    BAD_RANGE(
            "invalid auth management",
            "the start of a range must sort before its end; use --prefix to select all keys with a prefix"),
    EMPTY_KEY(
            "key is not provided", "a key cannot be empty; to select all keys in get, del or watch, use \"\" --prefix"),
    KEY_NOT_FOUND("key not found", "--ignore-value and --ignore-lease need an existing key"),
    WRONG_PASSWORD(
            "authentication failed, invalid user ID or password",
            "check --user and --password; to enter the password again, run set user NAME",
            Refusal.WRONG_PASSWORD),
    NO_USER(
            "user name is empty",
            "authentication is enabled; log in with set user NAME, or add --user NAME to the command",
            Refusal.NOT_LOGGED_IN),
    PERMISSION_DENIED(
            "permission denied",
            "log in as a user who has this permission; to check a user's permissions, run access can USER read KEY",
            Refusal.NOT_PERMITTED),
    AUTH_OFF("authentication is not enabled", "to enable authentication, run auth enable"),
    INVALID_TOKEN(
            "invalid auth token",
            "the login has expired; specify --user and --password again, or use another --auth-jwt-token",
            Refusal.INVALID_TOKEN),
    NO_ROOT_USER("root user does not exist", "run user add root, then user grant-role root root, then auth enable"),
    NO_ROOT_ROLE("root user does not have root role", "run user grant-role root root, then auth enable"),
    MEMBER_NOT_FOUND("member not found", "to see the members, run member list", Refusal.NO_MEMBER),
    MEMBER_URL_EXISTS(
            "Peer URLs already exists", "another member already uses this peer URL; to see which one, run member list"),
    MEMBER_EXISTS(
            "member ID already exist", "another member already uses this peer URL; to see which one, run member list"),
    NOT_ENOUGH_STARTED(
            "re-configuration failed due to not enough started members",
            "first start the members that are not running, or remove the members that will never start",
            Refusal.MEMBERS_NOT_STARTED),
    UNHEALTHY(
            "unhealthy cluster",
            "this change requires all members to be connected; to see which member is not, run" + " endpoint status",
            Refusal.MEMBERS_NOT_CONNECTED),
    LEARNER_NOT_READY(
            "which is in sync with leader",
            "wait until the learner has caught up with the leader, then promote it",
            Refusal.LEARNER_BEHIND),
    NOT_LEARNER(
            "can only promote a learner member",
            "to see which members are learners, run member list",
            Refusal.NO_LEARNER),
    TOO_MANY_LEARNERS("too many learner members", "promote or remove the existing learner first"),
    FOR_VOTERS_ONLY(
            "rpc not supported for learner", "connect to a voting member; to see the voting members, run member list"),
    NOT_LEADER("not leader", "send the request to the leader; to find the leader, run endpoint status"),
    BAD_TRANSFEREE("bad leader transferee", "choose a voting member; to see the voting members, run member list"),
    TOO_MANY_REQUESTS("too many requests", "the cluster is overloaded; wait, or send fewer requests"),
    CORRUPT(
            "corrupt cluster",
            "the members have different data; run endpoint hashkv to find the member that differs,"
                    + " then replace that member"),
    TIMED_OUT(
            "request timed out",
            "the cluster was electing a leader or is overloaded; run endpoint status",
            Refusal.IN_DOUBT),
    WRONG_DOWNGRADE("invalid downgrade target version", "a cluster can be downgraded by only one minor version"),
    NO_DOWNGRADE_VERSION(
            "wrong downgrade target version format",
            "write the version as two or three numbers, for example: downgrade validate 3.5"),
    DOWNGRADE_RUNS(
            "cluster has a downgrade job in progress", "finish the downgrade, or cancel it with downgrade cancel"),
    NO_DOWNGRADE("no inflight downgrade job", "to start a downgrade, run downgrade enable VERSION"),
    LOST_PERMISSION("permission is not granted to the role", "to see the permissions of the role, run role get ROLE"),
    USER_NOT_FOUND("user name not found", "to see the users, run user list", Refusal.UNKNOWN_USER),
    USER_EXISTS("user name already exists", "to see the users, run user list"),
    ROLE_NOT_FOUND("role name not found", "to see the roles, run role list"),
    ROLE_EXISTS("role name already exists", "to see the roles, run role list"),
    ROLE_NOT_GRANTED("role is not granted to the user", "to see the roles of the user, run user get USER"),
    OVER_REQUEST_LIMIT("message too large", "the request is larger than --max-request-bytes; increase that limit"),
    OVER_ANSWER_LIMIT(
            "gRPC message exceeds maximum size", "the response is larger than --max-recv-bytes; increase that limit"),
    MESSAGE_TOO_LARGE(
            "received message larger than max",
            "etcd accepts at most 1.5 MiB per request, unless its --max-request-bytes is increased");

    /** For a request that names no user, the unknown user is the one who sent it. */
    private static final String UNKNOWN_CALLER =
            "the name in your client certificate or login is not an etcd user (see whoami); log in with set user NAME, or add --user NAME to the command";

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

    Hint hint(Rpc<?, ?> rpc) {
        return switch (this) {
            case PERMISSION_DENIED -> Hint.fix(permissionFor(rpc));
            case USER_NOT_FOUND -> Hint.fix(rpc.name().matches("Auth\\.User(?!List|Add).*") ? hint : UNKNOWN_CALLER);
            case TIMED_OUT -> Hint.fix(hint).plus(", then ", Hint.repeat("try again"));
            default -> Hint.fix(hint);
        };
    }

    /** Only the calls that work on keys are decided by a permission. All others require a role. */
    private String permissionFor(Rpc<?, ?> rpc) {
        return switch (rpc.name()) {
            case "KV.Put", "KV.DeleteRange", "KV.Txn", "Lease.LeaseRevoke" -> hint.replace(" read ", " write ");
            default ->
                rpc.name().startsWith("KV.Range")
                                || rpc.name().startsWith("Lease.")
                                || rpc.name().startsWith("Watch.")
                        ? hint
                        : "this command requires the root role; to log in as root, run set user root";
        };
    }

    static Optional<KnownRefusal> in(CallFailedException failure) {
        return Arrays.stream(values())
                .filter(known -> failure.says(known.words))
                .findFirst();
    }
}
