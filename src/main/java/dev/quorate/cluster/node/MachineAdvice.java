package dev.quorate.cluster.node;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The advice that depends on what members run on: how to get at their files, and what to do if their machine is lost. A runtime
 * supplies it. The defaults are for hosts that are reached by SSH.
 */
@FunctionalInterface
public interface MachineAdvice {

    /** What free space is needed for. */
    enum SpaceUse {
        START,
        NEXT_LOG_FILE,
        RECOVERY
    }

    AdviceTarget target();

    /** @param why a clause that is added to the effect, beginning with a semicolon; may be empty */
    default List<Advice> bringBack(List<String> members, String why) {
        return List.of(target().advise(Action.START_HOSTS, members, why));
    }

    /** Finds out why commands cannot be run for {@code members}. */
    default List<Advice> check(List<String> members, String why) {
        return List.of(target().advise(Action.CHECK_HOSTS, members, why));
    }

    /** For a cluster of which no host answers. */
    default List<Advice> checkAll(List<String> members) {
        return check(members, "no host is responding");
    }

    /** For members that run, but whose files were not read. */
    default List<Advice> reachFiles(List<String> members) {
        return List.of(target().advise(Action.MAKE_READABLE, members));
    }

    /** @param members empty for the logs of all */
    default Advice readLogs(List<String> members, String why) {
        return target().advise(
                        Action.READ_LOGS,
                        members,
                        why,
                        members.isEmpty() ? "" : " --hosts " + String.join(",", members));
    }

    /** Completes the sentence "read etcd's log". */
    default String whereLogsAre() {
        return "with " + readLogs(List.of(), "").command();
    }

    /** @param command for a shell, as root */
    default Advice repairOwner(List<String> members, String command) {
        return target().advise(Action.REPAIR_OWNER, members, Quoting.of(command));
    }

    /**
     * Stops or restarts a member without counting the votes; empty if only a person can do that.
     *
     * @param verb the arguments of systemctl before the unit
     */
    default Optional<Advice> control(String verb, String member, String effect) {
        return Optional.empty();
    }

    default Advice freeSpace(List<String> members, SpaceUse use) {
        Action action = switch (use) {
            case START -> Action.FREE_DISK_SPACE;
            case NEXT_LOG_FILE -> Action.FREE_DISK_SPACE_IN_TIME;
            case RECOVERY -> Action.MAKE_ROOM_FOR_RECOVERY;
        };
        return target().advise(action, members);
    }

    /** What a person confirms before the data of an unreachable member is given up. */
    default Precondition.Kind lost() {
        return Precondition.Kind.HOSTS_GONE;
    }

    /** False if the member is only out of Quorate's reach, so that nobody should be asked to give it up. */
    default boolean mayBeLost(String member) {
        return true;
    }

    /** @param listed whether {@code member} is still in the member list */
    default List<Advice> replaceMachine(String member, boolean listed) {
        return List.of(target().advise(Action.REPLACE_HOST, List.of(member)));
    }

    /**
     * For a cluster that has lost the machines of all its {@code members}.
     *
     * @param snapshot as a word of a command
     * @param remark about that snapshot, beginning with a semicolon; may be empty
     */
    default Advice restoreElsewhere(List<String> members, String snapshot, String remark) {
        String hosts =
                members.stream().map(name -> " --host " + name + "=ADDRESS").collect(Collectors.joining());
        return target().advise(Action.RESTORE_ON_NEW_HOSTS, List.of(), snapshot, hosts, remark);
    }
}
