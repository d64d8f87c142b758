package dev.quorate.feature.practice.drill;

import java.util.List;

/** Which members a disaster hits. */
enum Victims {
    NONE,
    FOLLOWER,
    LEADER,
    /** A follower is spared. */
    ALL_BUT_ONE,
    ALL;

    /** @param members the names of at least two members, {@code leader} among them */
    List<String> among(List<String> members, String leader) {
        String follower = without(members, leader).getLast();
        return switch (this) {
            case NONE -> List.of();
            case FOLLOWER -> List.of(follower);
            case LEADER -> List.of(leader);
            case ALL_BUT_ONE -> without(members, follower);
            case ALL -> members;
        };
    }

    private static List<String> without(List<String> members, String name) {
        return members.stream().filter(member -> !member.equals(name)).toList();
    }
}
