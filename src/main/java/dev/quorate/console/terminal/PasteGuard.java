package dev.quorate.console.terminal;

import dev.quorate.base.failure.FailureException;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.session.Protection.State;
import java.util.List;
import java.util.function.Supplier;
import org.jline.terminal.Terminal;

/** Asks before several pasted lines run in a protected context, because they may have been pasted into the wrong window. */
record PasteGuard(Terminal terminal, TerminalQuestions questions, Supplier<State> protection) {

    /**
     * Whether {@code lines}, which were read from {@code typed}, may run. Lines that change something still need their own
     * confirmation.
     */
    boolean allows(String typed, List<SourceText> lines) {
        boolean pasted = lines.size() > 1 && typed.indexOf('\n') >= 0;
        return switch (protection.get()) {
            case State.Open open -> true;
            case State.Locked locked -> !pasted || agreed(lines.size(), locked.context());
            case State.Unlocked unlocked -> !pasted || agreed(lines.size(), unlocked.context());
        };
    }

    private boolean agreed(int count, String context) {
        TerminalText.line(terminal, count + " commands were pasted, and " + context + " is protected");
        if (answer()) {
            return true;
        }
        TerminalText.line(terminal, "Cancelled. None of the commands was run.");
        return false;
    }

    private boolean answer() {
        try {
            return Confirmation.isYes(questions.readLine("Run them? (yes/no) "));
        } catch (FailureException e) {
            // Ctrl-C and Ctrl-D mean no.
            return false;
        }
    }
}
