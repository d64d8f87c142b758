package dev.quorate.change.recovery.clients;

import dev.quorate.format.store.StoredCluster;
import dev.quorate.kernel.output.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How logins change if a cluster gets the users of other data. The API does not show passwords, so two databases are compared. */
record UserChanges(StoredCluster restored, StoredCluster present) {

    private static final int MAX_NAMES = 10;

    /** @param present empty if it is not known */
    static List<String> lines(StoredCluster restored, Optional<StoredCluster> present) {
        if (present.isPresent()) {
            return new UserChanges(restored, present.get()).lines();
        }
        return restored.authentication()
                ? List.of(
                        ("The users (%s) get the passwords and roles that they have in this data. Quorate does not know"
                                        + " whether these have changed since.")
                                .formatted(names(restored.users())))
                : List.of();
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (restored.authentication() != present.authentication()) {
            lines.add(
                    restored.authentication()
                            ? "Authentication will be enabled, as it is in this data. Clients without a login will be refused."
                            : "Authentication will be disabled, as it is in this data. Every client can then read and write all keys.");
        }
        if (restored.authentication() || present.authentication()) {
            add(
                    lines,
                    "These users get an earlier password back, which their clients must then use: %s.",
                    changed((old, now) -> !old.passwordHash().equals(now.passwordHash())));
            add(
                    lines,
                    "These users are not in this data, so their clients will be refused: %s.",
                    only(present, restored));
            add(lines, "These users are only in this data, and will exist afterwards: %s.", only(restored, present));
            add(
                    lines,
                    "These users get their earlier roles and permissions back: %s.",
                    changed((old, now) -> !permissions(old, restored).equals(permissions(now, present))));
        }
        return lines;
    }

    private static void add(List<String> lines, String sentence, List<StoredCluster.User> users) {
        if (!users.isEmpty()) {
            lines.add(sentence.formatted(names(users)));
        }
    }

    private List<StoredCluster.User> changed(BiPredicate<StoredCluster.User, StoredCluster.User> differs) {
        Map<String, StoredCluster.User> now = byName(present);
        return restored.users().stream()
                .filter(user -> now.containsKey(user.name()) && differs.test(user, now.get(user.name())))
                .toList();
    }

    private static List<StoredCluster.User> only(StoredCluster has, StoredCluster lacks) {
        Set<String> others = byName(lacks).keySet();
        return has.users().stream()
                .filter(user -> !others.contains(user.name()))
                .toList();
    }

    private static Map<String, StoredCluster.User> byName(StoredCluster cluster) {
        return cluster.users().stream()
                .collect(Collectors.toMap(StoredCluster.User::name, Function.identity(), (first, _) -> first));
    }

    private static Map<String, List<?>> permissions(StoredCluster.User user, StoredCluster cluster) {
        return user.roles().stream()
                .distinct()
                .collect(Collectors.toMap(
                        Function.identity(), role -> cluster.roles().getOrDefault(role, List.of())));
    }

    private static String names(List<StoredCluster.User> users) {
        String shown = users.stream()
                .limit(MAX_NAMES)
                .map(user -> Quoting.of(user.name()))
                .collect(Collectors.joining(", "));
        return users.size() > MAX_NAMES ? shown + " and " + (users.size() - MAX_NAMES) + " more" : shown;
    }
}
