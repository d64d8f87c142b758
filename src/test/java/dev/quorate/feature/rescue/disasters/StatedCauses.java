package dev.quorate.feature.rescue.disasters;

import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.feature.rescue.disasters.Fault.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rule 6: a cause that {@code recover} states as a fact was injected and still exists. Also notes which faults were named. */
final class StatedCauses {

    private static final Kind[] FILE_FAULTS =
            Stream.of(Kind.values()).filter(Kind::changesFiles).toArray(Kind[]::new);

    private final Function<Kind, Set<String>> victims;
    private final BooleanSupplier expiredHere;
    private final Set<Cause.Kind> ofChange;
    private final boolean moves;
    private final Set<Kind> named = EnumSet.noneOf(Kind.class);

    /** Connections stay stalled for a while after the fault has ended. */
    private boolean networkFailed;

    /**
     * @param victims the members that a kind of fault affects now
     * @param expiredHere whether the certificates on this machine were made to expire
     * @param change the unfinished operation, which can have made some causes true
     */
    StatedCauses(Function<Kind, Set<String>> victims, BooleanSupplier expiredHere, Optional<Change> change) {
        this.victims = victims;
        this.expiredHere = expiredHere;
        this.ofChange = change.map(Change::causes).orElse(Set.of());
        this.moves =
                change.filter(each -> each.operation() == Change.Operation.MOVE).isPresent();
    }

    /** @param repairing whether an advised command has run, which may have removed a member or replaced its files */
    void judge(Report report, boolean repairing) {
        networkFailed |= any(Kind.PARTITION, Kind.ONE_WAY_BLOCK, Kind.HOST_BACK_LATER, Kind.NEW_ADDRESS);
        for (Cause cause : report.facts()) {
            Rules.require(
                    6,
                    ofChange.contains(cause.kind())
                            || (cause.kind() == Cause.Kind.SETTING && report.asksForUpdate())
                            || isAboutOldPeerUrl(cause, repairing)
                            || isTrue(cause, repairing),
                    "%s is stated as a fact, but was not injected: %s"
                            .formatted(cause.kind().id(), cause.text()));
        }
        for (Kind kind : Kind.values()) {
            if (victims.apply(kind).stream().anyMatch(member -> names(report, kind, member))) {
                named.add(kind);
            }
        }
    }

    /** The kinds of fault that some report has named correctly. */
    Set<Kind> named() {
        return named;
    }

    /** A recovery completes a move, but not on the members that it excludes. */
    private boolean isAboutOldPeerUrl(Cause cause, boolean repairing) {
        return repairing
                && moves
                && cause.kind() == Cause.Kind.HOST_OBSTACLE
                && cause.text().contains("the member list in its data has the peer URL");
    }

    private boolean isTrue(Cause cause, boolean repairing) {
        return switch (cause.kind()) {
            case HOST_UNREACHABLE -> hit(cause, Kind.HOST_GONE, Kind.HOST_BACK_LATER);
            case DISK_FULL -> hit(cause, Kind.FULL_DISK);
            case CLOCK_WRONG -> hit(cause, Kind.CLOCK_SKEW);
            case NAME_UNRESOLVED -> hit(cause, Kind.UNRESOLVED_NAMES);
            case PEER_UNREACHABLE -> hit(cause, Kind.ONE_WAY_BLOCK, Kind.NEW_ADDRESS) || any(Kind.PARTITION);
            case PEER_STALLED, CLIENT_PORT_CLOSED -> networkFailed;
            case WRONG_OWNER -> hit(cause, Kind.WRONG_OWNER);
            case SETTING_REFUSED -> hit(cause, Kind.MISTYPED_SETTING);
            // Raft reads its configuration from the log, and a member that was just removed keeps its list.
            case VOTE_DIFFERS -> any(FILE_FAULTS) || repairing;
            case SETTING -> any(Kind.MISTYPED_SETTING, Kind.NEW_ADDRESS) || repairing;
            case CONFIGURATION_DIFFERS -> hit(cause, Kind.MISTYPED_SETTING) || any(Kind.NEW_ADDRESS) || repairing;
            case CERTIFICATE_EXPIRED -> any(Kind.EXPIRY) || (cause.member().isEmpty() && expiredHere.getAsBoolean());
            case CERTIFICATE_REJECTED -> any(Kind.EXPIRY);
            case DATA_DAMAGED -> hit(cause, FILE_FAULTS) || hit(cause, Kind.FULL_DISK);
            case DATA_DIFFERS, ALARM, STARTED_ALONE -> any(FILE_FAULTS);
            case REVISION_FELL, DATA_REPLACED, MEMBER_AHEAD, SEPARATE_CLUSTER -> any(FILE_FAULTS) || repairing;
            case LEARNER, UNSTARTED -> any(Kind.LEARNER) || repairing;
            case REMOVED_MEMBER, RECOVERY_OPEN, OPERATION_UNFINISHED, REPAIR_FAILED, PROGRAM_MISSING -> repairing;
            // An earlier repair has left it, and no quorum may be there to show that it is outdated.
            case STRAY_FILES -> hit(cause, Kind.WIPE) && MemberStorage.isParked(cause.text());
            // The disks that tests mount are in memory.
            case TEMPORARY_STORAGE -> cause.text().contains("tmpfs");
            // Symptoms and quotations, which any fault or a busy machine can produce.
            case NO_ANSWER,
                    CUT_OFF,
                    HIDDEN_MEMBERS,
                    LOG_ENTRY,
                    PROCESS_EXIT,
                    NOT_RUNNING,
                    REPAIR_REFUSED,
                    START_UNCHECKED,
                    SLOW_DISK,
                    SLOW_REQUEST,
                    FAILED_REQUESTS,
                    WARNING,
                    ACTIVITY,
                    GATEWAY,
                    FOUND_EARLIER -> true;
            default -> false;
        };
    }

    private boolean hit(Cause cause, Kind... kinds) {
        return cause.member().isEmpty()
                ? any(kinds)
                : Stream.of(kinds).anyMatch(kind -> victims.apply(kind).contains(cause.member()));
    }

    private boolean any(Kind... kinds) {
        return Stream.of(kinds).anyMatch(kind -> !victims.apply(kind).isEmpty());
    }

    private static boolean names(Report report, Kind kind, String member) {
        return switch (kind) {
            case KILL -> report.shows(member, "process", "dead", "stopped");
            case PAUSE -> report.shows(member, "process", "paused");
            case PARTITION, ONE_WAY_BLOCK -> states(report, member, Cause.Kind.PEER_UNREACHABLE);
            case HOST_GONE, HOST_BACK_LATER -> states(report, member, Cause.Kind.HOST_UNREACHABLE);
            case WIPE, FLIP, CUT, DELETE, ROLL_BACK ->
                report.shows(member, "condition", "empty", "damaged", "foreign")
                        || states(report, member, Cause.Kind.DATA_DIFFERS, Cause.Kind.REVISION_FELL);
            case FULL_DISK -> states(report, member, Cause.Kind.DISK_FULL);
            case NEW_ADDRESS -> states(report, member, Cause.Kind.CONFIGURATION_DIFFERS);
            case EXPIRY -> states(report, member, Cause.Kind.CERTIFICATE_EXPIRED);
            case UNRESOLVED_NAMES -> states(report, member, Cause.Kind.NAME_UNRESOLVED);
            case CLOCK_SKEW -> states(report, member, Cause.Kind.CLOCK_WRONG);
            case WRONG_OWNER -> states(report, member, Cause.Kind.WRONG_OWNER);
            case MISTYPED_SETTING -> states(report, member, Cause.Kind.SETTING_REFUSED);
            case LEARNER -> report.facts().stream().anyMatch(cause -> cause.kind() == Cause.Kind.LEARNER);
            case SLOW_HASH -> report.didNotCheck("data-hashes", member);
            case KILLED_CONSOLE -> false;
        };
    }

    private static boolean states(Report report, String member, Cause.Kind... kinds) {
        return report.facts().stream()
                .filter(cause -> cause.member().isEmpty() || cause.member().equals(member))
                .anyMatch(cause -> List.of(kinds).contains(cause.kind()));
    }
}
