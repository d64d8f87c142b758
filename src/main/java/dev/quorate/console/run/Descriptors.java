package dev.quorate.console.run;

import java.io.InputStream;
import java.io.OutputStream;

/** The three standard files of the process that a line was typed for, and its terminal. */
public interface Descriptors {

    /** Its reads end with an interruption when their thread is interrupted. */
    InputStream input();

    OutputStream output();

    OutputStream error();

    boolean isTerminal(int descriptor);

    /** Rows and columns of the terminal, as {@code stty size} prints them; empty if they are unknown. */
    String terminalSize();

    /** Sets whether the terminal shows what is typed. */
    void echo(boolean on);
}
