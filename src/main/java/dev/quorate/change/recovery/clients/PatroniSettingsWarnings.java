package dev.quorate.change.recovery.clients;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.application.PatroniChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the plan of a recovery says about the settings of Patroni, which go back in time with its key {@code config}. */
final class PatroniSettingsWarnings {

    /** Patroni keeps the last settings that it has read in this file. */
    static final String COPY =
            "Before you continue, copy patroni.dynamic.json from the PostgreSQL data directory of the last leader. It has"
                    + " the present settings, and Patroni overwrites it when etcd runs again.";

    private static final int MAX_LISTED = 12;
    private static final int MAX_NAME = 80;

    private PatroniSettingsWarnings() {}

    static List<String> of(List<PatroniScope> scopes, PresentState present) {
        List<String> lines = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (PatroniScope scope : scopes) {
            present.changes(scope)
                    .ifPresentOrElse(
                            changes -> lines.addAll(about(scope.shown(), changes)), () -> unknown.add(scope.shown()));
        }
        if (!unknown.isEmpty()) {
            lines.add(
                    ("The settings of Patroni (%s) go back in time too, and Quorate could not compare them with the present ones."
                                    + " Old settings can demote a promoted standby cluster, and drop permanent slots. %s")
                            .formatted(list(unknown.stream()), COPY));
        }
        return lines;
    }

    private static List<String> about(String scope, PatroniChanges changes) {
        if (changes.settings().isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        if (!changes.redefinedSlots().isEmpty()) {
            lines.add(
                    ("Stop Patroni (%s) on every node before you continue. These permanent slots had another definition,"
                                    + " and Patroni can drop them even while it is paused: %s.")
                            .formatted(scope, names(changes.redefinedSlots())));
        }
        lines.add(("These settings of Patroni (%s) go back in time: %s. Quorate saves the present settings, and prints"
                        + " the command that puts them back at the end.")
                .formatted(
                        scope,
                        list(changes.settings().stream()
                                .map(each -> "%s (%s)".formatted(name(each.name()), each.values())))));
        if (changes.present().isStandby() != changes.restored().isStandby()) {
            lines.add("Patroni (%s) %s"
                    .formatted(
                            scope,
                            changes.restored().isStandby()
                                    ? "has been promoted since. If you resume it with the restored settings, it demotes its primary,"
                                            + " and can discard all transactions since the promotion."
                                    : "has become a standby cluster since. With the restored settings, it would get a primary"
                                            + " in addition to that of the other site."));
        }
        if (!changes.removedSlots().isEmpty()) {
            lines.add("If you resume Patroni (%s) with the restored settings, it drops these permanent slots: %s."
                    .formatted(scope, names(changes.removedSlots())));
        }
        return lines;
    }

    private static String names(List<String> names) {
        return list(names.stream().map(PatroniSettingsWarnings::name));
    }

    private static String name(String name) {
        return Excerpt.of(Quoting.of(name), MAX_NAME);
    }

    private static String list(Stream<String> items) {
        return LeasedKeys.list(items.toList(), MAX_LISTED);
    }
}
