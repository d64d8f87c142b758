package dev.quorate.change.recovery.clients;

import dev.quorate.model.application.PatroniSystemId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a recovery says about the {@link PatroniSystemId}. It does not correct the key itself, because the operator may restore PostgreSQL too.
 *
 * @param present returns the ID from before the recovery; empty if that is not known
 */
record SystemIdAdvice(List<PatroniScope> scopes, Function<PatroniScope, Optional<PatroniSystemId>> present) {

    private static final int MAX_LISTED = 12;

    /** For the plan. */
    List<String> before() {
        List<String> lines = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (PatroniScope scope : doubtful()) {
            present.apply(scope)
                    .ifPresentOrElse(
                            now -> lines.add(
                                    ("The key initialize of Patroni (%s) goes back to an earlier system ID of PostgreSQL (now %s,"
                                                    + " restored %s). %s The correction is printed at the end.")
                                            .formatted(
                                                    scope.shown(),
                                                    now.value(),
                                                    scope.systemId()
                                                            .orElseThrow()
                                                            .value(),
                                                    PatroniSystemId.DANGER)),
                            () -> unknown.add(scope.shown()));
        }
        if (!unknown.isEmpty()) {
            lines.add("It is unknown whether the key initialize of Patroni (%s) still has the system ID of PostgreSQL."
                    .formatted(LeasedKeys.list(unknown, MAX_LISTED)));
        }
        return lines;
    }

    /** @param flags with which a command reaches the cluster, each after a space */
    List<String> corrections(String flags) {
        return doubtful().stream().map(scope -> correction(scope) + flags).toList();
    }

    private String correction(PatroniScope scope) {
        PatroniSystemId restored = scope.systemId().orElseThrow();
        return present.apply(scope)
                .map(now ->
                        "Correct the system ID, unless you have restored the earlier PostgreSQL database too: quorate "
                                + now.command())
                .orElseGet(() ->
                        ("Before you resume Patroni, check that pg_controldata shows the system identifier %s on the last"
                                        + " leader. If it shows another ID, run: quorate %s")
                                .formatted(restored.value(), restored.command("ID")));
    }

    private List<PatroniScope> doubtful() {
        return scopes.stream()
                .filter(scope ->
                        scope.systemId().isPresent() && !scope.systemId().equals(present.apply(scope)))
                .toList();
    }
}
