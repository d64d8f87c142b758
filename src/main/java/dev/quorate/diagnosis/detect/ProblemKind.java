package dev.quorate.diagnosis.detect;

import static dev.quorate.diagnosis.detect.ProblemRole.ACCESS;
import static dev.quorate.diagnosis.detect.ProblemRole.ALTERNATIVE;
import static dev.quorate.diagnosis.detect.ProblemRole.CAN_START;
import static dev.quorate.diagnosis.detect.ProblemRole.DATA;
import static dev.quorate.diagnosis.detect.ProblemRole.DO_NOT_START;
import static dev.quorate.diagnosis.detect.ProblemRole.EARLIER_FINDING;
import static dev.quorate.diagnosis.detect.ProblemRole.EXCLUSIVE;
import static dev.quorate.diagnosis.detect.ProblemRole.FAILED_CHECK;
import static dev.quorate.diagnosis.detect.ProblemRole.FOLLOW_UP;
import static dev.quorate.diagnosis.detect.ProblemRole.MEMBERS;
import static dev.quorate.diagnosis.detect.ProblemRole.NEEDS_RECOVERY;
import static dev.quorate.diagnosis.detect.ProblemRole.NO_FAULT;
import static dev.quorate.diagnosis.detect.ProblemRole.OBSTACLE;
import static dev.quorate.diagnosis.detect.ProblemRole.OPTIONAL;
import static dev.quorate.diagnosis.detect.ProblemRole.PREFERRED;
import static dev.quorate.diagnosis.detect.ProblemRole.RISK;
import static dev.quorate.diagnosis.detect.ProblemRole.SPLIT;
import static dev.quorate.diagnosis.detect.ProblemRole.START_FAILS;
import static dev.quorate.diagnosis.detect.ProblemRole.START_OBSTACLE;
import static dev.quorate.diagnosis.detect.ProblemRole.WRITES;

import dev.quorate.diagnosis.result.ClusterCondition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every problem that a diagnosis can find: its role, its condition if it has one, and how it relates to others. The position of a
 * constant means nothing, except that Java lets it name only those above it.
 */
public enum ProblemKind {
    /** The cluster has a quorum. No cluster is healthy without this. */
    AVAILABLE(NO_FAULT),

    CLIENTS_TIME_OUT(RISK, ClusterCondition.OVERLOADED),
    SLOW_LEADER(RISK, ClusterCondition.SLOW_DISK, precedes(CLIENTS_TIME_OUT)),
    MIXED_VERSIONS(RISK, ClusterCondition.MIXED_VERSIONS, precedes(SLOW_LEADER)),
    SERVES_ON_FULL_DISK(RISK, ClusterCondition.SERVES_ON_FULL_DISK, precedes(MIXED_VERSIONS)),

    VOTES_DIFFER(RISK, ClusterCondition.VOTES_DIFFER, precedes(MIXED_VERSIONS)),

    LEARNER_INCOMPLETE(RISK, ClusterCondition.AT_RISK, precedes(VOTES_DIFFER)),

    JOIN_UNFINISHED(RISK, ClusterCondition.JOINING, explainedBy(LEARNER_INCOMPLETE, VOTES_DIFFER)),

    CUT_OFF(MEMBERS, ClusterCondition.NETWORK_SPLIT),
    MEMBER_DOWN(MEMBERS, ClusterCondition.DEGRADED, precedes(CUT_OFF)),
    MEMBER_DAMAGED(MEMBERS, ClusterCondition.DAMAGED_MEMBER, precedes(CUT_OFF)),
    MEMBER_HIDDEN(MEMBERS, ClusterCondition.PARTLY_HIDDEN),
    MEMBER_TLS_FAILED(MEMBERS, ClusterCondition.MEMBER_TLS_FAILED),

    NO_SPACE(WRITES, ClusterCondition.NO_SPACE),
    WRITES_HANG(WRITES, ClusterCondition.WRITES_HANG, precedes(NO_SPACE)),

    NO_HOST_ANSWERS(NEEDS_RECOVERY, ClusterCondition.UNKNOWN),
    DATA_LOST(NEEDS_RECOVERY, ClusterCondition.DATA_LOST, explains(NO_HOST_ANSWERS)),
    QUORUM_LOST(NEEDS_RECOVERY, ClusterCondition.QUORUM_LOST, explains(DATA_LOST)),
    ALL_DAMAGED(NEEDS_RECOVERY, ClusterCondition.ALL_DAMAGED, explains(DATA_LOST)),
    UNREADABLE(NEEDS_RECOVERY, ClusterCondition.UNREADABLE, precedes(QUORUM_LOST, ALL_DAMAGED)),

    STOPPED(CAN_START, ClusterCondition.STOPPED),
    LEADERLESS(CAN_START, ClusterCondition.LEADERLESS),

    CANNOT_START(START_FAILS, ClusterCondition.CANNOT_START),
    MISCONFIGURED(START_FAILS, ClusterCondition.MISCONFIGURED, explains(CANNOT_START)),
    DISK_FULL(START_FAILS, ClusterCondition.DISK_FULL, precedes(MISCONFIGURED)),
    MOVED(START_FAILS, ClusterCondition.MOVED, precedes(DISK_FULL)),

    MAJORITY_BEHIND(DO_NOT_START, ClusterCondition.ROLLED_BACK),
    ROLLED_BACK(DO_NOT_START, ClusterCondition.ROLLED_BACK, explains(MAJORITY_BEHIND)),
    UNANSWERED(DO_NOT_START, ClusterCondition.UNANSWERED, precedes(ROLLED_BACK)),
    QUORUM_DISPLACED_BY_COPY(DO_NOT_START, ClusterCondition.CANNOT_START, explains(UNANSWERED)),
    RESTORED_WITH_OTHER_IDS(DO_NOT_START, ClusterCondition.QUORUM_LOST, explains(UNANSWERED)),
    NEVER_FORMED(DO_NOT_START, ClusterCondition.NEVER_FORMED, precedes(QUORUM_DISPLACED_BY_COPY)),
    NOT_CREATED(DO_NOT_START, ClusterCondition.NOT_CREATED, precedes(NEVER_FORMED)),
    HOSTS_UNKNOWN(DO_NOT_START, ClusterCondition.NO_QUORUM, precedes(NOT_CREATED)),
    ENDED(DO_NOT_START, ClusterCondition.REMOVED),

    NOT_PERMITTED(DO_NOT_START, ClusterCondition.NOT_PERMITTED, precedes(HOSTS_UNKNOWN)),

    CORRUPT(DATA, ClusterCondition.CORRUPT),
    OLDER_DATA(DATA, ClusterCondition.OLDER_DATA, precedes(CORRUPT)),
    SERVES_DAMAGED(DATA, ClusterCondition.CORRUPT, precedes(OLDER_DATA)),
    COPY_RUNS(DATA, ClusterCondition.DAMAGED_MEMBER, precedes(OLDER_DATA)),
    DISPLACED_BY_COPY(DATA, ClusterCondition.DEGRADED, precedes(COPY_RUNS)),
    RENAMED_BY_COPY(DATA, ClusterCondition.DEGRADED, precedes(DISPLACED_BY_COPY)),

    FOREIGN_ENDPOINTS(ACCESS, ClusterCondition.SPLIT),
    CERTIFICATES_REJECTED(ACCESS, ClusterCondition.CERTIFICATES_REJECTED, precedes(FOREIGN_ENDPOINTS)),
    CERTIFICATES_EXPIRED(ACCESS, ClusterCondition.CERTIFICATES_EXPIRED, precedes(CERTIFICATES_REJECTED)),
    LOCKED_OUT(ACCESS, ClusterCondition.LOCKED_OUT, precedes(CERTIFICATES_EXPIRED)),

    SEPARATE_CLUSTERS(SPLIT, ClusterCondition.SPLIT),
    OLD_CLUSTER(SPLIT, ClusterCondition.SPLIT, precedes(SEPARATE_CLUSTERS)),
    STARTED_ALONE(SPLIT, ClusterCondition.DEGRADED, precedes(OLD_CLUSTER)),
    RESTORED_SEPARATELY(SPLIT, ClusterCondition.SPLIT, precedes(STARTED_ALONE)),

    HOST_PREVENTS_START(START_OBSTACLE),
    RUNTIME_PREVENTS_START(START_OBSTACLE, precedes(HOST_PREVENTS_START)),
    RESTARTS_ON_DAMAGE(START_OBSTACLE, onlyWith(DATA_LOST)),
    FORCE_FLAG(START_OBSTACLE, ClusterCondition.FORCE_FLAG, precedes(RUNTIME_PREVENTS_START)),

    REPLACED_DATA(
            ALTERNATIVE,
            ClusterCondition.REPLACED_DATA,
            explainedBy(OLDER_DATA, FOREIGN_ENDPOINTS, SEPARATE_CLUSTERS, OLD_CLUSTER, RESTORED_SEPARATELY)),
    NEW_VOLUME(ALTERNATIVE, onlyWith(AVAILABLE, OLDER_DATA)),
    SNAPSHOT_GIVEN(ALTERNATIVE),
    PRECAUTION_MISSING(ProblemRole.PRECAUTION, onlyWith(AVAILABLE)),
    GATEWAY_OFF(OPTIONAL, onlyWith(AVAILABLE)),
    STORAGE_TEMPORARY(OPTIONAL, precedes(GATEWAY_OFF)),

    FOUND_EARLIER(EARLIER_FINDING),
    /** Data that differs is worse than a database that is full. */
    FOUND_CORRUPT_EARLIER(EARLIER_FINDING, precedes(NO_SPACE)),

    BLOCKERS(FOLLOW_UP, ClusterCondition.AT_RISK, onlyWith(AVAILABLE)),
    LASTING_BLOCKERS(FOLLOW_UP, ClusterCondition.AT_RISK, explainedBy(CERTIFICATES_EXPIRED)),
    NOTICEABLE(FOLLOW_UP, onlyWith(AVAILABLE)),
    RECOVERY_RECORDED(FOLLOW_UP),
    OPERATION_UNFINISHED(FOLLOW_UP),
    REPLACEMENT_TO_FINISH(FOLLOW_UP),
    PEER_GUESSES(FOLLOW_UP),
    NAME_UNUSABLE(FOLLOW_UP, ClusterCondition.AT_RISK),
    PACKETS_LOST(FOLLOW_UP),
    CLIENT_TLS_FAILED(FOLLOW_UP, ClusterCondition.MEMBER_TLS_FAILED, onlyWith(AVAILABLE)),
    LOCAL_CLIENTS_ONLY(FOLLOW_UP, onlyWith(AVAILABLE)),
    CREATED_WITH_DEFAULTS(FOLLOW_UP),
    PEER_SCHEMES_DIFFER(FOLLOW_UP),
    SETTINGS_DISAGREE(FOLLOW_UP),
    UNDER_LOAD(FOLLOW_UP),
    CLIENT_URL_MISLEADS(FOLLOW_UP, onlyWith(AVAILABLE, MEMBER_HIDDEN)),
    REQUESTS_REFUSED(FOLLOW_UP, onlyWith(AVAILABLE)),
    WARNINGS(FOLLOW_UP),
    GATEWAY_UNUSABLE(FOLLOW_UP, onlyWith(AVAILABLE)),
    FILLING_UP(FOLLOW_UP, precedes(RECOVERY_RECORDED, REPLACEMENT_TO_FINISH)),
    NODE_NOT_ADOPTED(FOLLOW_UP, precedes(FILLING_UP)),
    NODE_REINSTALLED(FOLLOW_UP, precedes(NODE_NOT_ADOPTED)),
    RUNNING_KUBELET_EXPIRED(FOLLOW_UP, ClusterCondition.CERTIFICATES_EXPIRED, precedes(NODE_REINSTALLED)),
    API_SERVERS_STOPPED(FOLLOW_UP, ClusterCondition.RECOVERING, precedes(RUNNING_KUBELET_EXPIRED)),
    KUBEADM_EXPIRED(FOLLOW_UP, ClusterCondition.CERTIFICATES_EXPIRED, precedes(API_SERVERS_STOPPED)),
    RECOVERY_TO_FINISH(FOLLOW_UP, precedes(KUBEADM_EXPIRED)),
    RUNTIME_REPORTS(FOLLOW_UP, precedes(RECOVERY_TO_FINISH)),

    /** A lost host leaves stalled connections too, so they count only if members run and do not take part. */
    CONNECTIONS_STALLED(
            PREFERRED,
            onlyWith(LEADERLESS, UNANSWERED, CUT_OFF, MEMBER_DOWN, WRITES_HANG),
            explainedBy(HOST_PREVENTS_START, RUNTIME_PREVENTS_START, FORCE_FLAG)),
    ADDED_WITH_OTHER_URL(PREFERRED, onlyWith(MEMBER_DOWN)),
    JOINER_MISSING(PREFERRED, onlyWith(MEMBER_DOWN, QUORUM_LOST), explainedBy(ADDED_WITH_OTHER_URL)),
    LINK_UNSTABLE(PREFERRED, onlyWith(AVAILABLE, MEMBER_DOWN, CUT_OFF, LEADERLESS)),
    RECEIVES_DATABASE(PREFERRED, onlyWith(MEMBER_DOWN, CUT_OFF), explains(CONNECTIONS_STALLED)),
    QUOTA_TOO_SMALL(PREFERRED, onlyWith(AVAILABLE, NO_SPACE), explains(FILLING_UP)),
    TOO_BUSY_TO_ANSWER(
            PREFERRED, ClusterCondition.OVERLOADED, onlyWith(UNANSWERED, HOSTS_UNKNOWN, MEMBER_DOWN, MEMBER_HIDDEN)),
    REPLACEMENT_TO_CONTINUE(PREFERRED, onlyWith(AVAILABLE, MEMBER_DOWN), explains(REPLACEMENT_TO_FINISH)),
    RECOVERY_TO_CONTINUE(PREFERRED, ClusterCondition.RECOVERING, explains(CONNECTIONS_STALLED)),
    DISK_STALLS(
            EXCLUSIVE,
            onlyWith(UNANSWERED, HOSTS_UNKNOWN, LEADERLESS, WRITES_HANG, CUT_OFF, MEMBER_DOWN, MEMBER_HIDDEN),
            explains(CONNECTIONS_STALLED),
            explainedBy(RECOVERY_TO_CONTINUE)),
    RECOVERY_HALF_DONE(EXCLUSIVE, ClusterCondition.RECOVERING, explains(CONNECTIONS_STALLED, DISK_STALLS)),
    PROXY_FAILS(
            EXCLUSIVE,
            onlyWith(UNANSWERED),
            explainedBy(
                    RECOVERY_TO_CONTINUE, RECOVERY_HALF_DONE, DISK_STALLS, HOST_PREVENTS_START, TOO_BUSY_TO_ANSWER)),
    RECOVERY_OPTIONAL(ALTERNATIVE),
    /** The cluster works as it is, whatever the record of the recovery says. */
    RECOVERY_OUTLIVED(ALTERNATIVE, onlyWith(AVAILABLE), explains(RECOVERY_TO_CONTINUE, RECOVERY_OPTIONAL)),
    /** With these faults, the new cluster cannot be verified. */
    RECOVERY_AFTER_REPAIR(
            FOLLOW_UP,
            onlyWith(NO_SPACE, WRITES_HANG, CORRUPT, MEMBER_DAMAGED, DISK_FULL, CUT_OFF, CERTIFICATES_EXPIRED),
            explains(RECOVERY_TO_CONTINUE, RECOVERY_OPTIONAL),
            precedes(KUBEADM_EXPIRED)),
    OWNER_MUST_ACT(
            EXCLUSIVE,
            explains(CONNECTIONS_STALLED),
            precedes(
                    RECOVERY_HALF_DONE,
                    RECOVERY_AFTER_REPAIR,
                    RECOVERY_TO_FINISH,
                    KUBEADM_EXPIRED,
                    API_SERVERS_STOPPED)),

    STOPPED_KUBELET_EXPIRED(OBSTACLE, ClusterCondition.CERTIFICATES_EXPIRED),
    CLIENT_PORT_CLOSED(OBSTACLE, ClusterCondition.CLIENT_PORT_CLOSED, precedes(STOPPED_KUBELET_EXPIRED)),
    PEER_PORT_BLOCKED(OBSTACLE, ClusterCondition.PEER_UNREACHABLE, precedes(CLIENT_PORT_CLOSED)),
    PEER_NAME_UNRESOLVED(OBSTACLE, ClusterCondition.PEER_UNREACHABLE, precedes(PEER_PORT_BLOCKED)),
    PEER_NAME_MISDIRECTED(OBSTACLE, ClusterCondition.PEER_UNREACHABLE, explains(PEER_PORT_BLOCKED)),
    PEER_URL_WRONG(
            OBSTACLE,
            ClusterCondition.PEER_UNREACHABLE,
            onlyWith(AVAILABLE, UNANSWERED, LEADERLESS, MEMBER_DOWN, CUT_OFF),
            explains(PEER_PORT_BLOCKED),
            explainedBy(HOST_PREVENTS_START)),
    PEERS_USE_PROXY(OBSTACLE, explains(CONNECTIONS_STALLED)),
    CLOCK_WRONG(OBSTACLE, ClusterCondition.CLOCK_WRONG, precedes(PEER_NAME_UNRESOLVED)),

    PROCESS_AT_RISK(OBSTACLE, explainedBy(SERVES_DAMAGED)),
    KEEPS_CRASHING(OBSTACLE, onlyWith(AVAILABLE, MEMBER_DOWN, STOPPED)),
    CLIENT_URL_WRONG(OBSTACLE, onlyWith(AVAILABLE, MEMBER_HIDDEN, MEMBER_DOWN), explains(CLIENT_PORT_CLOSED)),
    ONLY_LOCALHOST(OBSTACLE, explains(CLIENT_PORT_CLOSED, PEER_URL_WRONG, PEER_PORT_BLOCKED)),
    TOKENS_REJECTED(OBSTACLE, ClusterCondition.AT_RISK, onlyWith(AVAILABLE)),
    OTHER_DIRECTORY(OBSTACLE, precedes(CLOCK_WRONG)),
    UNUSED_DATA(
            PREFERRED,
            onlyWith(AVAILABLE, OLDER_DATA, DATA_LOST, QUORUM_LOST, MEMBER_DOWN, NEVER_FORMED),
            explainedBy(OTHER_DIRECTORY)),
    DISK_MISSING(PREFERRED, ClusterCondition.DISK_MISSING, explains(OLDER_DATA, REPLACED_DATA, UNUSED_DATA)),
    ERROR_RECURS(
            FOLLOW_UP,
            onlyWith(AVAILABLE),
            explainedBy(
                    PEER_URL_WRONG,
                    PEER_SCHEMES_DIFFER,
                    PROCESS_AT_RISK,
                    CLIENT_TLS_FAILED,
                    TOKENS_REJECTED,
                    KUBEADM_EXPIRED,
                    BLOCKERS,
                    LASTING_BLOCKERS,
                    RECOVERY_TO_CONTINUE,
                    RECOVERY_TO_FINISH)),
    UNVERIFIED(FAILED_CHECK, ClusterCondition.UNVERIFIED);

    /** By role. Within a role, a problem comes before all that it precedes or explains, also through others. */
    static final Comparator<ProblemKind> MOST_URGENT_FIRST = Comparator.comparing(ProblemKind::role)
            .thenComparingInt(kind -> -kind.height)
            .thenComparing(ProblemKind::name);

    private enum Verb {
        PRECEDES,
        EXPLAINS,
        EXPLAINED_BY,
        ONLY_WITH
    }

    private record Relation(Verb verb, List<ProblemKind> others) {}

    private final ProblemRole role;
    private final @Nullable ClusterCondition condition;
    private final List<Relation> relations;
    private final int height;

    ProblemKind(ProblemRole role, Relation... relations) {
        this(role, null, relations);
    }

    ProblemKind(ProblemRole role, @Nullable ClusterCondition condition, Relation... relations) {
        this.role = role;
        this.condition = condition;
        this.relations = List.of(relations);
        this.height = Stream.concat(related(Verb.PRECEDES), related(Verb.EXPLAINS))
                .filter(other -> other.role == role)
                .mapToInt(other -> other.height + 1)
                .max()
                .orElse(0);
    }

    /** It is repaired before these. */
    private static Relation precedes(ProblemKind... others) {
        return new Relation(Verb.PRECEDES, List.of(others));
    }

    /** These are not reported beside it. */
    private static Relation explains(ProblemKind... others) {
        return new Relation(Verb.EXPLAINS, List.of(others));
    }

    /** It is not reported beside any of these. */
    private static Relation explainedBy(ProblemKind... others) {
        return new Relation(Verb.EXPLAINED_BY, List.of(others));
    }

    /** It is reported only if one of these faults leads. */
    private static Relation onlyWith(ProblemKind... faults) {
        return new Relation(Verb.ONLY_WITH, List.of(faults));
    }

    public ProblemRole role() {
        return role;
    }

    /** Whether it stands for the findings of a routine check, which {@code doctor} shows under their own IDs. */
    public boolean isRoutine() {
        return this == BLOCKERS || this == LASTING_BLOCKERS;
    }

    Optional<ClusterCondition> condition() {
        return Optional.ofNullable(condition);
    }

    boolean comesBefore(ProblemKind other) {
        return related(Verb.PRECEDES).anyMatch(other::equals);
    }

    boolean accountsFor(ProblemKind other) {
        return related(Verb.EXPLAINS).anyMatch(other::equals)
                || other.related(Verb.EXPLAINED_BY).anyMatch(this::equals);
    }

    boolean fits(ProblemKind leading) {
        List<ProblemKind> faults = related(Verb.ONLY_WITH).toList();
        return faults.isEmpty() || faults.contains(leading);
    }

    private Stream<ProblemKind> related(Verb verb) {
        return relations.stream()
                .filter(relation -> relation.verb() == verb)
                .flatMap(relation -> relation.others().stream());
    }
}
