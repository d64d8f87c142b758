package dev.quorate.change.recovery.clients;

import dev.quorate.kernel.output.Quoting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What an operator must know about the Patroni clusters in data that goes back in time.
 *
 * @param pauses whether the recovery pauses those that it can
 */
record PatroniAdvice(List<PatroniScope> scopes, boolean pauses) {

    private static final String DANGER =
            "Patroni may promote a former leader that lacks transactions, and then discard them on the real primary.";

    /** For data whose keys were not read. */
    static String ifFound(boolean pauses) {
        return pauses
                ? "If Patroni uses this data, it is paused in the restored data, and the steps to resume it are printed at the end."
                : "If Patroni uses this data, Quorate does not pause it. "
                        + new PatroniAdvice(List.of(), false).byHand(List.of());
    }

    List<String> before() {
        List<String> lines = new ArrayList<>();
        if (!paused().isEmpty()) {
            lines.add(("Patroni (%s) is paused in the restored data, and its key failover is deleted, so that a former"
                            + " leader is not promoted. There is no automatic failover until you resume Patroni; the"
                            + " steps are printed at the end. The flag --keys-unchanged omits the pause.")
                    .formatted(names(paused())));
        }
        List<PatroniScope> standby =
                paused().stream().filter(PatroniScope::isStandby).toList();
        if (!standby.isEmpty()) {
            lines.add(
                    ("Patroni (%s) is a standby cluster in this data. Its key leader is deleted too, so that no node is"
                                    + " rewound to the other site during the pause.")
                            .formatted(names(standby)));
        }
        if (!unpaused().isEmpty()) {
            String reason = pauses ? ", because its key config is missing or is not a JSON object" : "";
            lines.add("Quorate does not pause Patroni (%s)%s. %s"
                    .formatted(names(unpaused()), reason, byHand(unpaused())));
        }
        return lines;
    }

    private String byHand(List<PatroniScope> some) {
        return "%s Stop Patroni on every node before etcd starts with this data. When etcd runs, %s. Check its settings, and only then start Patroni."
                .formatted(DANGER, pauseCommand(some));
    }

    /** {@code patronictl pause} would need a Patroni that runs. */
    private String pauseCommand(List<PatroniScope> some) {
        return "run 'patronictl edit-config %s --set pause=true --force', and delete the key %s"
                .formatted(
                        arguments(some),
                        some.size() == 1 ? some.getFirst().failoverKey() : "/NAMESPACE/SCOPE/failover");
    }

    /**
     * What is left to do when etcd serves again.
     *
     * @param saved the file with the settings from before the recovery, if they are known to differ
     * @param corrections of other keys than the settings
     */
    List<String> after(Function<PatroniScope, Optional<Path>> saved, List<String> corrections) {
        List<String> lines = new ArrayList<>();
        if (!paused().isEmpty()) {
            lines.add("Patroni (%s) is paused, and does not fail over until you resume it.".formatted(names(paused())));
        }
        if (!unpaused().isEmpty()) {
            lines.add("warning: Quorate has not paused Patroni (%s). Before you start it, %s."
                    .formatted(names(unpaused()), pauseCommand(unpaused())));
        }
        if (!scopes.isEmpty()) {
            String each = scopes.stream()
                    .map(found -> "'" + found.arguments(scopes) + "'")
                    .collect(Collectors.joining(", ", ", with each of ", " as SCOPE"));
            lines.add("To resume Patroni%s:".formatted(scopes.size() == 1 ? "" : each));
            lines.addAll(firstStep(saved));
            corrections.forEach(line -> lines.add("   " + line));
            lines.addAll(otherSteps(arguments(scopes)));
        }
        return lines;
    }

    /** The settings come first, because they decide whether a new leader becomes a primary. */
    private List<String> firstStep(Function<PatroniScope, Optional<Path>> saved) {
        List<String> lines = new ArrayList<>();
        lines.add("1. Correct the settings, which have gone back in time.");
        List<PatroniScope> others = new ArrayList<>();
        for (PatroniScope scope : scopes) {
            saved.apply(scope)
                    .ifPresentOrElse(
                            file -> lines.add(
                                    "   Put back those that %s had before the recovery; copy the file to where patronictl runs: %s"
                                            .formatted(
                                                    scope.shown(),
                                                    replaceCommand(List.of(scope), Quoting.of(file.toString())))),
                            () -> others.add(scope));
        }
        if (!others.isEmpty()) {
            lines.add("   If you have copied patroni.dynamic.json, put it back: " + replaceCommand(others, "FILE"));
        }
        lines.add(
                "   Check that standby_cluster is set only if this cluster follows another site now, and that slots has"
                        + " every permanent slot: patronictl show-config " + arguments(scopes));
        return lines;
    }

    private String replaceCommand(List<PatroniScope> some, String file) {
        return "patronictl edit-config %s --replace %s --set pause=true --force".formatted(arguments(some), file);
    }

    private List<String> otherSteps(String scope) {
        long ttl = scopes.stream().mapToLong(PatroniScope::ttl).max().orElseThrow();
        return List.of(
                ("2. Start Patroni on every node. If it runs and logs in to etcd with a password, restart it. Wait %d"
                                + " seconds, then run: patronictl list %s")
                        .formatted(ttl, scope),
                "3. If no primary runs, find the most advanced node. Compare the timelines first, then the WAL positions;"
                        + " where PostgreSQL is stopped, use pg_controldata. A node that stopped as the primary is the"
                        + " most advanced on its timeline.",
                "4. If PostgreSQL is stopped on that node, start only that node: patronictl restart %s NODE --force"
                        .formatted(scope),
                "5. If there is still no primary, promote that node: patronictl failover %s --candidate NODE --force"
                        .formatted(scope),
                "6. When the primary is listed as the leader, run: patronictl resume %s --wait".formatted(scope),
                "For a standby cluster, these steps mean the standby leader where they say primary.",
                "warning: Never run 'patronictl restart' for all nodes. A former leader can start as a primary, and"
                        + " the real primary then loses transactions, even during the pause.",
                "warning: Never resume without a primary. The nodes then race for the leader key, and one that lags can win.");
    }

    private List<PatroniScope> paused() {
        return scopes.stream().filter(scope -> pauses && scope.canBePaused()).toList();
    }

    private List<PatroniScope> unpaused() {
        return scopes.stream().filter(scope -> !pauses || !scope.canBePaused()).toList();
    }

    private static String names(List<PatroniScope> some) {
        return some.stream().map(PatroniScope::shown).collect(Collectors.joining(", "));
    }

    private String arguments(List<PatroniScope> some) {
        return some.size() == 1 ? some.getFirst().arguments(scopes) : "SCOPE";
    }
}
