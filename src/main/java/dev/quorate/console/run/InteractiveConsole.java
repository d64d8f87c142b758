package dev.quorate.console.run;

/** The console on a terminal. */
@FunctionalInterface
public interface InteractiveConsole {

    /** Reads and runs lines until the operator leaves. Returns the exit status of the program. */
    int run();
}
