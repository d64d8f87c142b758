package dev.quorate.kernel.command;

/** A temporary change of how the operator's terminal is used. Closing ends it. */
@FunctionalInterface
public interface TerminalMode extends AutoCloseable {

    TerminalMode UNCHANGED = () -> {};

    @Override
    void close();
}
