package dev.quorate.kernel.command;

import dev.quorate.kernel.output.View;

/**
 * Runs commands for an outer command as if the operator had typed them next: in the standing session, with protection, confirmations and
 * an entry in the audit log. They get the outer command's options and login, but not its endpoints or its context.
 */
public interface InnerCommands {

    /** What is done in place of the handler of a command. */
    @FunctionalInterface
    interface Work<T> {
        T on(Invocation invocation) throws Exception;
    }

    /** @throws dev.quorate.base.failure.OperatorException if it fails, or if the text is more than one plain command */
    void run(String command);

    CommandSpec declaration(String command);

    /** Does {@code work}, which must only read, with the values and the session of {@code command}. */
    <T> T as(String command, Work<T> work) throws Exception;

    /** Like {@link #as}, for the outer command. Its session is made again, because an inner command may have changed the context. */
    <T> T asOuter(Work<T> work) throws Exception;

    /** Shows {@code view} like the output of an inner command. */
    void show(View view);

    /** True if a person reads standard output. Otherwise, inner commands write to standard error, so that a program gets one result. */
    boolean sharesOutput();
}
