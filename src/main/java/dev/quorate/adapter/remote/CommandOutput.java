package dev.quorate.adapter.remote;

/** Receives the output of a command piece by piece while it runs. Never called by two threads at once. */
public interface CommandOutput {

    /** A piece of standard output. */
    void output(byte[] bytes);

    /** A piece of standard error. */
    void errors(byte[] bytes);
}
