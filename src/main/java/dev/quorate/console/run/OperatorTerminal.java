package dev.quorate.console.run;

import dev.quorate.kernel.command.TerminalMode;
import dev.quorate.kernel.output.LiveScreen;
import java.util.Optional;

/** What a line can do with the operator's terminal besides writing to it. Without a terminal, the methods do nothing. */
public interface OperatorTerminal {

    OperatorTerminal NONE = new OperatorTerminal() {};

    /** Opens the screen for a live view; empty if the terminal cannot show one. */
    default Optional<LiveScreen> openScreen() {
        return Optional.empty();
    }

    /** Announces that another program is about to write to the terminal. */
    default void share() {}

    /** Like {@link #share}, and Ctrl-C is for that program only. */
    default TerminalMode lend() {
        return TerminalMode.UNCHANGED;
    }

    /** Whether a program such as a pager reads single keys at the moment. */
    default boolean keyboardTaken() {
        return false;
    }

    /** Lets Ctrl-Z run {@code action} instead of suspending the console. */
    default TerminalMode onCtrlZ(Runnable action) {
        return TerminalMode.UNCHANGED;
    }

    default void clear() {}
}
