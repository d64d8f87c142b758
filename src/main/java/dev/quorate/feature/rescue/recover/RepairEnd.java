package dev.quorate.feature.rescue.recover;

import dev.quorate.base.failure.Hint;
import java.util.Locale;

/** Why {@code recover --repair} has ended. The names are stable, because they appear in JSON. */
enum RepairEnd {
    HEALTHY(Hint.NONE),
    DRY_RUN(Hint.NONE),
    MANUAL(Hint.fix("Quorate cannot take the next step for you; follow the advice above")
            .thenRepeat()),
    NEEDS_CONFIRMATION(
            Hint.fix(
                    "the repair can lose data or needs your decision, so it does not run unattended; run this command at a terminal without --yes, or follow the advice above")),
    RECORDED(
            Hint.fix(
                    "the next command comes from the record of an unfinished operation, which somebody else may have written; check it, and run it yourself")),
    NO_PROGRESS(Hint.fix("the next step has already been tried, so it was not repeated; check its output above")),
    DECLINED(Hint.NONE),
    FAILED(Hint.NONE),
    /** By Ctrl-C, or by a diagnosis that failed. The last diagnosis may be out of date. */
    INTERRUPTED(Hint.NONE);

    @SuppressWarnings("ImmutableEnumChecker") // a hint copies its steps
    private final Hint hint;

    RepairEnd(Hint hint) {
        this.hint = hint;
    }

    Hint hint() {
        return hint;
    }

    /** Why the advice was not followed; empty if that is obvious. */
    String explanation() {
        return hint.isEmpty() || this == MANUAL ? "" : "Stopped: " + hint.text() + ".";
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
